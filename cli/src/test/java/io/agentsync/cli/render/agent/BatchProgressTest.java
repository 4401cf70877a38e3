package io.agentsync.cli.render.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.text.TextWidth;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.WorkerLabels;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BatchProgressTest {

  private final AtomicLong nanos = new AtomicLong();
  private final BatchProgress progress = new BatchProgress(45, nanos::get);

  private void pass(int seconds) {
    nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
  }

  /** Ends eight commands within a minute, one with a failure, and leaves four running. */
  private void runAMinute(String slowest) {
    progress.begin(24);
    pass(12);
    for (int i = 0; i < 12; i++) {
      String name = FreeText.displayName(i == 8 ? slowest : "other");
      WorkerLabels labels =
          new WorkerLabels(
              "g", List.of("w", "x"), Map.of("w", name, "x", "docs/2024/reports/plans.txt"));
      progress.started(i, columns -> labels.of("w", columns));
    }
    for (int i = 0; i < 8; i++) {
      progress.ended(i, i > 0);
    }
    pass(48);
  }

  @Test
  void theLineHasTheCounts_anEstimate_andTheSlowestInput() {
    runAMinute("notes.txt");

    assertThat(progress.line(100))
        .isEqualTo(
            "31/45 done (24 stored), 4 running, 1 failed, about 2m left; slowest: notes.txt 48s");
  }

  @Test
  void storedResultsGiveNoEstimate() {
    progress.begin(24);
    progress.started(0, any -> "a");

    assertThat(progress.line(79)).isEqualTo("24/45 done (24 stored), 1 running");
  }

  @Test
  void thereIsNoEstimateOnceTheQueueIsEmpty() {
    progress.begin(43);
    progress.started(0, any -> "a");
    progress.started(1, any -> "b");
    pass(5);
    progress.ended(0, true);

    assertThat(progress.line(79)).isEqualTo("44/45 done (43 stored), 1 running; slowest: b 5s");
  }

  @Test
  void aLongNameKeepsWhatTellsItApart() {
    runAMinute("docs/2024/reports/notes.txt");

    assertThat(progress.line(86)).endsWith("slowest: ..notes.txt 48s");
  }

  @Test
  void aTerminalOf80ColumnsStillNamesTheSlowestInput() {
    runAMinute("notes.txt");

    assertThat(progress.line(79)).endsWith("slowest: notes.txt 48s");
  }

  @Test
  void theLineFitsEveryWidth() {
    runAMinute("第一章".repeat(20));

    for (int columns = 0; columns < 200; columns++) {
      assertThat(TextWidth.of(progress.line(columns))).isLessThanOrEqualTo(columns);
    }
  }

  @Test
  void aNameShowsNoSecretAndNoControlCharacter() {
    runAMinute("https://me:hunter2secret@example.com/\n\033[2J");

    assertThat(progress.line(200)).contains("https:").doesNotContain("hunter2", "\n", "\033");
  }
}
