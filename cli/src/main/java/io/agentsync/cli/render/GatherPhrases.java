package io.agentsync.cli.render;

import io.agentsync.cli.text.Table;
import io.agentsync.cli.text.TextWidth;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.WorkerFailure.Kind;
import io.agentsync.model.report.FanOutStage;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The phrases that describe a gather, worded the same way on every screen. None is escaped. */
public record GatherPhrases(GatherStatus gather) {

  private static final int MOST_LEADS = 3;

  /** Keeps a stack trace or a log in a failure's message from filling the screen. */
  private static final int MOST_COLUMNS = 300;

  /** Returns text such as {@code 3 of 5 delivered, 1 failed}. Only results count as delivered. */
  public String tally() {
    return gather.succeeded().size()
        + gather.expected().map(all -> " of " + all).orElse("")
        + " delivered"
        + others();
  }

  private String others() {
    return some(Kind.FAILED, "failed") + some(Kind.LOST, "lost") + some(Kind.EXCUSED, "excused");
  }

  /** Returns the number of workers that have failed or been lost. */
  long failedOrLost() {
    return count(Kind.FAILED) + count(Kind.LOST);
  }

  /** Returns the tally for a table, which shortens it to {@code 3/5, 1 failed} or {@code 3/5}. */
  public Table.Cell tallyCell() {
    String fraction =
        gather.succeeded().size() + "/" + gather.expected().map(String::valueOf).orElse("?");
    String brief =
        fraction
            + (count(Kind.FAILED) == 0
                ? some(Kind.LOST, "lost")
                : ", " + failedOrLost() + " failed");
    return new Table.Cell(
        Tone.PLAIN,
        fraction + " delivered" + others(),
        columns -> brief.length() <= columns ? brief : TextWidth.withoutEnd(fraction, columns),
        brief.length());
  }

  /**
   * Returns text such as {@code led by boss}, or empty for a fan-out, and for an ended gather
   * without a waiting lead.
   */
  private Optional<Text> lead(Optional<FanOutStage> stage) {
    if (!gather.leads().isEmpty()) {
      if (stage.isPresent() && gather.leads().equals(Set.of(stage.get().lead()))) {
        return Optional.empty();
      }
      return Optional.of(Text.of("led by ", Text.firstAgents(gather.leads(), MOST_LEADS)));
    }
    return Optional.of(Text.of(gather.expected().isEmpty() ? "no lead yet" : "no lead is waiting"))
        .filter(any -> gather.point().open());
  }

  public Table.Cell leadCell(Scope scope, ShownNames names) {
    return gather.leads().isEmpty()
        ? Table.cell(Tone.MUTED, "(none)")
        : Table.names(
                NameOrder.shown(gather.leads()).stream()
                    .map(it -> names.inTable(scope, it))
                    .toList())
            .atLeast(8);
  }

  /** Returns the failures in the order for people: the worst first, and otherwise by name. */
  public static Map<String, WorkerFailure> worstFirst(GatherStatus gather) {
    Map<String, WorkerFailure> byName = new TreeMap<>(NameOrder.BY_VALUE);
    byName.putAll(gather.failures());
    return WorkerFailure.worstFirst(byName);
  }

  /** Returns the tally and the lead. */
  public Text summary(Optional<FanOutStage> stage) {
    return Text.of(tally(), lead(stage).map(lead -> Text.of(", ", lead)).orElse(Text.EMPTY));
  }

  /** Like the other form, for a wait that is a gather. */
  public static Text summary(WaitStatus wait) {
    return new GatherPhrases(wait.gather().orElseThrow()).summary(wait.stage());
  }

  /** Returns the missing workers of a gather in a given state, as in {@code a, b, 2 unnamed}. */
  public static Text missing(GatherStatus gather, SyncStatus point, int most) {
    Text named = Text.firstAgents(point.missing(), most);
    return new GatherPhrases(gather)
        .unnamed()
        .map(rest -> point.missing().isEmpty() ? Text.of(rest) : Text.of(named, ", ", rest))
        .orElse(named);
  }

  /** Returns text such as {@code 2 unnamed workers} if the lead is short of that many names. */
  Optional<String> unnamed() {
    return Optional.of(gather.unnamed())
        .filter(number -> number > 0)
        .map(number -> Phrases.count(number, "unnamed worker"));
  }

  /** Returns the start of a failure's message. */
  public static Text brief(Text failure) {
    return failure.shortened(it -> TextWidth.withoutEnd(it, MOST_COLUMNS));
  }

  private long count(Kind kind) {
    return gather.failures().values().stream().filter(it -> it.kind() == kind).count();
  }

  private String some(Kind kind, String word) {
    long number = count(kind);
    return number == 0 ? "" : ", " + number + " " + word;
  }
}
