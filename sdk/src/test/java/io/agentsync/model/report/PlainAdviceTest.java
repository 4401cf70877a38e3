package io.agentsync.model.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.text.ShellWord;
import io.agentsync.model.text.Text;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlainAdviceTest {

  @Test
  void aCommandEndsBeforeThePunctuationOfItsSentence() {
    assertThat(PlainAdvice.of("Run: sync-diag cleanup; then retry.").parts())
        .containsExactly(
            new Text.Words("Run: "),
            new Text.Command(List.of("sync-diag", "cleanup")),
            new Text.Words("; then retry."));
  }

  @Test
  void aQuotedPathIsOneArgument() {
    String path = "/srv/it's; here";

    assertThat(PlainAdvice.of("chmod +t " + ShellWord.of(path)).parts())
        .containsExactly(new Text.Command(List.of("chmod", "+t", path)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "sync-diag ",
        "sync-diag 'plain' list",
        "sync-diag --timeout=5s --store '/a b' list.",
        "sync-diag \"$(printf 'a\\011b')\" 'open",
        "run `chmod 600 '/key'`, or --store"
      })
  void theTextStaysTheSame(String advice) {
    assertThat(PlainAdvice.of(advice)).hasToString(advice);
  }
}
