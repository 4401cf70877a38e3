package io.agentsync.cli.render;

import io.agentsync.cli.text.Table;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.report.WaitStatus.Standing;
import java.time.Instant;

/** How the state of a sync point is shown: symbol, word and color. */
public enum SyncPointMark {
  READY("○", "-", Tone.PLAIN),
  SYNCING("◐", "~", Tone.WAITING),
  DEADLOCK("✗", "x", Tone.BAD),
  /** Still open, but held up by an error, such as the death of a missing agent. */
  BLOCKED("✗", "x", Tone.BAD),
  OVERDUE("!", "!", Tone.BAD),
  COMPLETED("✓", "+", Tone.GOOD),
  /** A gather that has met only its minimum. */
  PARTIAL("✓", "+", Tone.GOOD),
  CANCELED("○", "-", Tone.MUTED),
  ABANDONED("○", "-", Tone.MUTED),
  /** A gather that is still open, although its lead has died or failed before collecting it. */
  UNCOLLECTED("·", ".", Tone.BAD),
  /** A failure that is over, which must not look like something that is wrong now. */
  ERROR("·", ".", Tone.BAD);

  private final String symbol;
  private final String ascii;
  private final Tone tone;

  SyncPointMark(String symbol, String ascii, Tone tone) {
    this.symbol = symbol;
    this.ascii = ascii;
    this.tone = tone;
  }

  /** Returns the mark of a sync point. */
  public static SyncPointMark of(WaitStatus wait, Instant now) {
    if (wait.calledOff()) {
      return wait.standing() == Standing.CANCELED ? CANCELED : ABANDONED;
    }
    SyncStatus point = wait.status();
    return switch (point.state()) {
      case READY -> READY;
      case SYNCING -> overdue(point, now) ? OVERDUE : SYNCING;
      case COMPLETED -> wait.partial() ? PARTIAL : COMPLETED;
      case ERROR -> ERROR;
    };
  }

  /** Returns the mark of a sync point, taking into account why its agents are waiting. */
  public static SyncPointMark of(WaitStatus point, WaitingFor waits, Instant now) {
    if (waits.deadlocked(point)) {
      return DEADLOCK;
    }
    SyncPointMark mark = of(point, now);
    if (mark == READY && waits.failed(point)) {
      return UNCOLLECTED;
    }
    return mark == SYNCING && waits.blocked(point) ? BLOCKED : mark;
  }

  /**
   * Returns the mark of a row, which stands for the round in which a team has crashed, if it has.
   */
  public static SyncPointMark ofRow(WaitStatus point, WaitingFor waits, Instant now) {
    return point.crashedTeam().isPresent() ? BLOCKED : of(point, waits, now);
  }

  /** Returns whether the deadline of an open sync point has passed. */
  public static boolean overdue(SyncStatus point, Instant now) {
    return point.open() && point.deadline().filter(now::isAfter).isPresent();
  }

  /** Returns the same, unless the wait was called off. */
  public static boolean overdue(WaitStatus wait, Instant now) {
    return !wait.calledOff() && overdue(wait.status(), now);
  }

  public Table.Cell cell(SyncStatus point, TextStyle style) {
    return Table.cell(toneInList(), text(point, style));
  }

  /** Returns the color among other waits, where only what is wrong now is red. */
  public Tone toneInList() {
    return this == ERROR || this == UNCOLLECTED ? Tone.PLAIN : tone;
  }

  public String painted(SyncStatus point, TextStyle style) {
    return style.paint(tone, text(point, style));
  }

  private String text(SyncStatus point, TextStyle style) {
    return symbol(style) + " " + word(point);
  }

  /** Returns the symbol, which is one column wide. */
  public String symbol(TextStyle style) {
    return style.unicode() ? symbol : ascii;
  }

  /** Returns the color. */
  public Tone tone() {
    return tone;
  }

  /** Returns the state as one word, such as {@code TIMED_OUT}. */
  public String word(SyncStatus point) {
    return switch (this) {
      case OVERDUE, DEADLOCK, BLOCKED, PARTIAL, CANCELED, ABANDONED, UNCOLLECTED -> name();
      case READY, SYNCING, COMPLETED, ERROR ->
          point.outcome().map(Enum::name).orElse(point.state().name());
    };
  }
}
