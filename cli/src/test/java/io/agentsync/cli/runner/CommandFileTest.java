package io.agentsync.cli.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.runner.CommandFile.End;
import io.agentsync.cli.runner.CommandFile.Verdict;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Released versions read and write these bytes. Here, a bar stands for a null character. */
class CommandFileTest {

  private static final String STARTED = "exec|a job|command|/störe\nid1\nid2|";

  @Test
  void execAppendsThreeParts() {
    assertThat(text(CommandFile.beforeStart("exec", "a job"))).isEqualTo("exec|a job|");
    assertThat(text(CommandFile.afterStart("command", "/störe", List.of("id1", "id2"))))
        .isEqualTo("command|/störe\nid1\nid2|");
    assertThat(text(CommandFile.afterEnd(new End(List.of("x", "y"), Verdict.KILLED))))
        .isEqualTo("x\ny|137|");
  }

  @Test
  void anUnknownValueKeepsItsPlace() {
    assertThat(text(CommandFile.beforeStart("", "a "))).isEqualTo("|a |");
    assertThat(text(CommandFile.afterStart("", "/store", List.of()))).isEqualTo("|/store\n|");
    assertThat(parse("|a ||/store\n|"))
        .isEqualTo(
            new CommandFile(
                "", Optional.of("a "), "", Optional.of(List.of("/store")), Optional.empty()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "half of a later field", "a later field|"})
  void aSyncReadsSixFields_andIgnoresTheRest(String rest) {
    assertThat(parse(STARTED + "x\ny|143|" + rest))
        .isEqualTo(
            new CommandFile(
                "exec",
                Optional.of("a job"),
                "command",
                Optional.of(List.of("/störe", "id1", "id2")),
                Optional.of(new End(List.of("x", "y"), Verdict.TERMINATED))));
  }

  @ParameterizedTest
  @CsvSource({"CONTINUE, 0", "KILLED, 137", "TERMINATED, 143"})
  void aVerdictIsAnExitCode(Verdict verdict, String code) {
    End end = new End(List.of(), verdict);

    assertThat(text(CommandFile.afterEnd(end))).isEqualTo("|" + code + "|");
    assertThat(parse(STARTED + "|" + code + "|").end()).contains(end);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1", "0143", "+137", "143\n", "KILLED"})
  void aDamagedVerdictLetsTheSyncContinue(String verdict) {
    assertThat(parse(STARTED + "|" + verdict + "|").end())
        .contains(new End(List.of(), Verdict.CONTINUE));
  }

  @Test
  void aFieldCountsOnceItsNullCharacterIsWritten() {
    String whole = STARTED + "x\ny|143|";
    for (int length = 0; length <= whole.length(); length++) {
      String written = whole.substring(0, length);
      CommandFile file = parse(written);

      assertThat(file.agent().isPresent()).as(written).isEqualTo(written.contains("a job|"));
      assertThat(file.hasStores()).as(written).isEqualTo(written.contains("id2|"));
      assertThat(file.hasEnded()).as(written).isEqualTo(written.contains("143|"));
    }
  }

  @Test
  void aForeignFileNamesNoAgent() {
    assertThat(parse("some notes\n").agent()).isEmpty();
    assertThat(CommandFile.parse(new byte[] {-1, -2, 0, -3}).agent()).isEmpty();
  }

  private static CommandFile parse(String text) {
    return CommandFile.parse(text.replace('|', '\0').getBytes(UTF_8));
  }

  private static String text(ByteBuffer bytes) {
    String text = UTF_8.decode(bytes).toString();
    assertThat(text).doesNotContain("|");
    return text.replace('\0', '|');
  }
}
