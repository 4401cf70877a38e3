package io.agentsync.cli.invocation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PagerTest {

  @TempDir Path directory;

  private static boolean show(Map<String, String> environment) {
    return Pager.show("text", StandardCharsets.UTF_8, environment);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "no-such-pager", "/"})
  void withoutAPagerTheTextIsPrinted(String pager) {
    assertThat(show(Map.of("PAGER", pager))).isFalse();
  }

  @Test
  void aPagerMayHaveOptionsAndQuotes() {
    Path shown = directory.resolve("a blank");
    assertThat(show(Map.of("PAGER", "tee '%s' >/dev/null".formatted(shown)))).isTrue();
    assertThat(shown).hasContent("text");
  }

  @Test
  void lessShowsColorsWhateverItsOtherOptionsAre() {
    Path options = directory.resolve("options");
    String pager = "echo \"$LESS\" >'%s'".formatted(options);
    show(Map.of("PAGER", pager));
    assertThat(options).hasContent("FRX");
    show(Map.of("PAGER", pager, "LESS", "-iM"));
    assertThat(options).hasContent("R -iM");
  }
}
