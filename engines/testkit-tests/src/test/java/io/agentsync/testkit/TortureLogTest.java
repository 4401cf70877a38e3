package io.agentsync.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log shows every kind of violation, and no false one. */
class TortureLogTest {

  private static final String CALL = "call a/p/0 0 " + seconds(5) + "  p a";

  @TempDir Path directory;

  @Test
  void aCallMayReturnTwoSecondsAfterItsDeadline() throws IOException {
    assertThat(violations(100, CALL, "ran 0 " + seconds(9), result(7, "TIMED_OUT"))).isEmpty();
  }

  @Test
  void aCallThatReturnsLaterIsLate() throws IOException {
    assertThat(violations(100, CALL, "ran 0 " + seconds(9), result(8, "TIMED_OUT"))).hasSize(1);
  }

  @Test
  void aCallWithoutResultIsLateIfItsProcessLives() throws IOException {
    assertThat(violations(6, CALL, "ran 0 " + seconds(6))).isEmpty();
    assertThat(violations(8, CALL, "ran 0 " + seconds(8))).hasSize(1);
  }

  @Test
  void timeDoesNotCountWhileTheProcessIsSuspended() throws IOException {
    String before = "ran 0 " + seconds(6);
    String after = "ran " + seconds(50) + " " + seconds(51);
    assertThat(violations(100, CALL, before, after, result(51, "TIMED_OUT"))).isEmpty();
  }

  @Test
  void aSuspensionAtTheStartOfACallPostponesItsDeadline() throws IOException {
    String after = "ran " + seconds(3) + " " + seconds(20);

    assertThat(violations(100, CALL, after, result(10, "TIMED_OUT"))).isEmpty();
    assertThat(violations(100, CALL, after, result(11, "TIMED_OUT"))).hasSize(1);
  }

  @Test
  void aSuspensionInTheMiddleOfACallDoesNotPostponeItsDeadline() throws IOException {
    String after = "ran " + seconds(4) + " " + seconds(20);

    assertThat(violations(100, CALL, "ran 0 " + seconds(1), after, result(8, "TIMED_OUT")))
        .hasSize(1);
  }

  @Test
  void aFailureIsAViolationUntilTheProcessIsAskedToEnd() throws IOException {
    String failure = "failed " + seconds(3) + " StoreException";
    assertThat(violations(4, failure)).hasSize(1);
    assertThat(violations(2, failure)).isEmpty();
  }

  @Test
  void aMismatchIsAViolation() throws IOException {
    assertThat(violations(100, CALL, result(1, "MISMATCH"))).hasSize(1);
  }

  @Test
  void aProcessThatEndsTooLateIsFound() throws IOException {
    assertThat(violations(1, "ran 0 " + seconds(7))).isEmpty();
    assertThat(violations(1, "ran 0 " + seconds(9))).hasSize(1);
  }

  private List<String> violations(int endedAfter, String... lines) throws IOException {
    Path log = directory.resolve("log");
    Files.writeString(log, String.join("\n", lines) + "\ncut o");
    return new TortureLog(log, seconds(endedAfter)).violations();
  }

  private static String result(int after, String outcome) {
    return "result " + seconds(after) + " 1 " + outcome + " a; b; a/p/0";
  }

  private static long seconds(int count) {
    return Duration.ofSeconds(count).toNanos();
  }
}
