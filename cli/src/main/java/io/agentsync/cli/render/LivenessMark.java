package io.agentsync.cli.render;

import io.agentsync.cli.text.Table;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.report.AgentEntry;

/** How the liveness of an agent is shown: symbol, word and color. The order is the urgency. */
public enum LivenessMark {
  DEAD("✗", "x", Tone.BAD),
  SUSPECT("!", "!", Tone.BAD),
  LATE("◐", "~", Tone.WAITING),
  UNKNOWN("?", "?", Tone.MUTED),
  ALIVE("✓", "+", Tone.GOOD);

  private final String symbol;
  private final String ascii;
  private final Tone tone;

  LivenessMark(String symbol, String ascii, Tone tone) {
    this.symbol = symbol;
    this.ascii = ascii;
    this.tone = tone;
  }

  public static LivenessMark of(Liveness liveness) {
    return valueOf(liveness.name());
  }

  /** A hung agent is alive too, so being alive is not enough for a check mark. */
  public static LivenessMark of(AgentEntry agent, ProgressMark progress) {
    AgentInfo info = agent.info();
    if (progress.isSuspended(agent)) {
      return SUSPECT;
    }
    if (info.liveness() != Liveness.ALIVE) {
      return of(info.liveness());
    }
    if (info.status() == AgentStatus.ERROR || info.needs().isPresent()) {
      return SUSPECT;
    }
    return progress.stalled(agent) ? LATE : ALIVE;
  }

  public Tone tone() {
    return tone;
  }

  public Table.Cell cell(Liveness liveness, TextStyle style) {
    return Table.cell(tone, symbol(style) + " " + liveness);
  }

  /** Returns the symbol, which is one column wide. */
  public String symbol(TextStyle style) {
    return style.unicode() ? symbol : ascii;
  }
}
