package io.agentsync.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LauncherArgumentsTest {

  @Test
  void quotesGroupWordsAndMayBeEmpty() {
    assertThat(LauncherArguments.split(" a  \"b c\"d \"\"\te "))
        .containsExactly("a", "b cd", "", "e");
  }

  @Test
  void backslashesAreSpecialOnlyBeforeAQuote() {
    assertThat(LauncherArguments.split("C:\\a\\\\b \"C:\\a b\\\\\" {\\\"n\\\":1} a\\\\\\\"b"))
        .containsExactly("C:\\a\\\\b", "C:\\a b\\", "{\"n\":1}", "a\\\"b");
  }

  @Test
  void twoQuotesWithinQuotesStandForOne() {
    assertThat(LauncherArguments.split("\"say \"\"a b\"\"\" c"))
        .containsExactly("say \"a b\"", "c");
  }

  @Test
  void theLaunchersLineReplacesWhatJavaHasRead() {
    assertThat(LauncherArguments.of(List.of("??"), Map.of("SYNC_DIAG_ARGUMENTS", "日本")))
        .containsExactly("日本");
  }

  @Test
  void withoutTheLauncherAnArgumentThatMayBeGarbledIsRefused() {
    assertThatThrownBy(() -> LauncherArguments.of(List.of("??"), Map.of()))
        .hasMessageContaining("sync-diag.cmd");
  }
}
