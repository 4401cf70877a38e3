package io.agentsync.cli.runner;

import io.agentsync.model.ErrorDetail;
import java.util.function.Predicate;

/** Stores the standard error of a running command, less often the more it has stored. */
final class StderrReporter {
  static final int TICK_SECONDS = 2;

  // All pauses are counted in ticks.
  private static final int LONGEST_PAUSE = 150;
  private static final int FIRST_CHATTER = 3;

  private final StderrTail tail;
  private final Predicate<ErrorDetail> store;
  private ErrorDetail stored = ErrorDetail.NONE;
  private ErrorDetail latest = ErrorDetail.NONE;
  private long bytesSeen;
  private long ticks;
  private int pause = FIRST_CHATTER;
  private int pauseForNews = 1;

  StderrReporter(StderrTail tail, Predicate<ErrorDetail> store) {
    this.tail = tail;
    this.store = store;
  }

  void tick() {
    ticks++;
    if (tail.bytesSeen() != bytesSeen) {
      bytesSeen = tail.bytesSeen();
      String text = tail.text();
      latest = ErrorDetail.ofStderr(text, ErrorLine.ofRunning(text));
    }
    boolean news = latest.errorLine().isPresent() != stored.errorLine().isPresent();
    if (latest.equals(stored) || ticks < (news ? pauseForNews : pause)) {
      return;
    }
    ticks = 0;
    if (news) {
      pauseForNews = Math.min(pauseForNews + 1, LONGEST_PAUSE);
    } else {
      pause = Math.min(2 * pause, LONGEST_PAUSE);
    }
    if (store.test(latest)) {
      stored = latest;
    }
  }
}
