package io.agentsync.internal.history;

import static io.agentsync.internal.history.RecordExplainer.list;
import static io.agentsync.internal.history.RecordExplainer.listOr;

import io.agentsync.internal.diagnosis.Desertions;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.history.RecordExplainer.Explanation;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherRecord;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JournalTranscript;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Abort;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Declare;
import io.agentsync.internal.syncpoint.SyncRecord.Dismiss;
import io.agentsync.internal.syncpoint.SyncRecord.Ended;
import io.agentsync.internal.syncpoint.SyncRecord.Excuse;
import io.agentsync.internal.syncpoint.SyncRecord.Extend;
import io.agentsync.internal.syncpoint.SyncRecord.Force;
import io.agentsync.internal.syncpoint.SyncRecord.GuestNote;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Lineup;
import io.agentsync.internal.syncpoint.SyncRecord.Lost;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.internal.syncpoint.SyncRecord.Removed;
import io.agentsync.internal.syncpoint.SyncRecord.Replay;
import io.agentsync.internal.syncpoint.SyncRecord.Timeout;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.model.Moment;
import io.agentsync.model.Problem;
import io.agentsync.model.StoryLine;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.report.Desertion;
import io.agentsync.model.report.MemberChange;
import io.agentsync.model.report.Story;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Explains what happened at a sync point by replaying one journal. It produces a line for each
 * record, for each outcome, and for a generation that is still open.
 */
public final class JournalExplainer {

  /** What a cleanup leaves of a sync point that had no journal after a rotation. */
  private static final List<JournalTranscript.Line> ONLY_A_HEAD =
      List.of(new JournalTranscript.Written(SyncRecord.Head.FIRST));

  private final SyncPoint point = new SyncPoint();
  private final RecordExplainer records;
  private final Map<Long, Moment> firstArrivals = new HashMap<>();
  private final List<Story.Line> lines = new ArrayList<>();
  private final Set<Long> renewed = new HashSet<>();
  private final Map<String, String> names;
  private final Map<Long, List<MemberChange>> changes;
  private boolean closed;

  private JournalExplainer(
      JournalTranscript journal, Scope scope, Map<Long, List<MemberChange>> changes) {
    this.changes = changes;
    this.records = new RecordExplainer(point, scope);
    this.names = currentNames(journal);
  }

  /** An input may have been renamed since its worker started. */
  private static Map<String, String> currentNames(JournalTranscript journal) {
    SyncPoint whole = new SyncPoint();
    for (JournalTranscript.Line line : journal.lines()) {
      if (line instanceof JournalTranscript.Written written
          && (written.record() instanceof GatherRecord || whole.gather().isPresent())) {
        whole.accept(written.record());
      }
    }
    return whole.gather().map(Gather::displayNames).orElse(Map.of());
  }

  /**
   * Returns one line for each record, one for each end, and one if a generation is open.
   *
   * @param changes the changes of a team's members, by generation
   */
  public static List<Story.Line> explain(
      JournalTranscript journal, Scope scope, Map<Long, List<MemberChange>> changes, Moment now) {
    if (!journal.counts() && journal.lines().equals(ONLY_A_HEAD)) {
      return List.of(remark("removed", "removed the sync point"));
    }
    if (!journal.counts()) {
      return List.of(
          remark(
              "stale",
              "ignored %s (%s): it was written by a process that had not noticed that the sync point was removed"
                  .formatted(journal.place(), Phrases.count(journal.lines().size(), "record"))));
    }
    JournalExplainer explainer = new JournalExplainer(journal, scope, changes);
    for (JournalTranscript.Line line : journal.lines()) {
      switch (line) {
        case JournalTranscript.Written written -> explainer.explainWithEnd(written.record());
        case JournalTranscript.Damaged damaged -> {
          explainer.lines.add(remark("damaged", text(damaged.problem()) + "; ignored"));
        }
        case JournalTranscript.Torn torn -> {
          explainer.lines.add(remark("torn", text(torn.remains()) + "; ignored"));
        }
      }
    }
    explainer.point.open().ifPresent(open -> explainer.explainOpen(open, now));
    return explainer.lines;
  }

  /** Returns the line of a journal that cannot be read. */
  public static Story.Line unreadable(Problem problem) {
    return remark("unreadable", text(problem));
  }

  private static Story.Line remark(String what, String meaning) {
    return new Story.Line(
        new StoryLine(
            0, Optional.empty(), Optional.empty(), what, Optional.empty(), false, meaning),
        Text.of(meaning));
  }

  private static String text(Problem problem) {
    return problem.path() + ": " + problem.reason();
  }

  private void explainWithEnd(SyncRecord record) {
    Optional<Generation> open = point.open();
    long next = point.nextNumber();
    explain(record);
    // A record that opens a generation also ends it, if it needs one agent only.
    open.or(() -> point.generation(next))
        .ifPresent(touched -> touched.end().ifPresent(end -> explainEnd(touched, end)));
  }

  private void explain(SyncRecord record) {
    closed = point.removed().isPresent();
    switch (record) {
      case GatherRecord it -> {
        GatherExplainer gather = new GatherExplainer(point, names);
        GatherExplainer.Event event = gather.explain(it);
        long attempt = gather.attemptOf(it);
        firstArrivals.putIfAbsent(attempt, it.at());
        add(event.what(), attempt, event.who().orElse(null), it.at(), event.explanation());
      }
      case Arrive it -> {
        Explanation arrival = records.arrive(it);
        if (arrival.counts()) {
          firstArrivals.putIfAbsent(it.generation(), it.at());
        }
        add("arrive", it.generation(), it.agent(), it.at(), arrival);
      }
      case Replay it -> add("arrive", it.generation(), it.agent(), it.at(), records.replay(it));
      case Withdraw it ->
          add("withdraw", it.generation(), it.agent(), it.at(), records.withdraw(it));
      case GuestNote it -> {
        // The kinds of events are public, and this is the kind under which a note is stored.
        add("withdraw", it.generation(), it.agent(), it.at(), records.guestNote(it));
      }
      case Lineup _ -> {
        // The arrival that opens a generation names the same agents.
        point.accept(record);
      }
      case Ended it -> add("ended", it.generation(), null, it.at(), records.ended(it));
      case Timeout it -> add("timeout", it.generation(), null, it.at(), records.timeout(it));
      case Force it -> add("force", it.generation(), it.actor(), it.at(), records.force(it));
      case Abort it -> add("abort", it.generation(), it.actor(), it.at(), records.abort(it));
      case Dismiss it -> add("dismiss", it.generation(), null, it.at(), records.dismiss(it));
      case Excuse it -> add("excuse", it.generation(), it.actor(), it.at(), records.excuse(it));
      case Extend it when it.renewal() -> explainRenewal(it);
      case Extend it -> add("extend", it.generation(), it.actor(), it.at(), records.extend(it));
      case Lost it -> add("lost", it.generation(), null, it.at(), records.lost(it));
      case Declare it -> add("declare", it.generation(), null, it.at(), records.declare(it));
      case Mismatch it ->
          add("mismatch", it.generation(), it.agent(), it.at(), records.mismatch(it));
      case Removed it -> add("removed", it.generation(), null, it.at(), records.removed(it));
      case Head it -> add("journal", 0, null, it.at().orElse(null), records.head(it));
    }
  }

  /** A long batch has hundreds of these records, and they all say the same (G-16). */
  private void explainRenewal(Extend record) {
    point.accept(record);
    boolean counted = point.gather().filter(it -> it.lastOp().equals(record.op())).isPresent();
    if (counted && renewed.add(record.generation())) {
      String meaning = "kept the gather open for its workers; further renewals are not listed";
      add("extend", record.generation(), record.actor(), record.at(), Explanation.effect(meaning));
    }
  }

  private void add(
      String what,
      long generation,
      @Nullable String who,
      @Nullable Moment at,
      Explanation explanation) {
    Explanation shown =
        closed ? Explanation.ignored("the journal was already closed") : explanation;
    Optional<Moment> time = Optional.ofNullable(at);
    Optional<Moment> first = Optional.ofNullable(firstArrivals.get(generation));
    lines.add(
        new Story.Line(
            new StoryLine(
                generation,
                time.map(Moment::wall),
                first.flatMap(from -> time.map(from::elapsedUntil)),
                what,
                Optional.ofNullable(who),
                shown.counts(),
                shown.meaning().toString()),
            shown.meaning()));
  }

  private void explainEnd(Generation generation, End end) {
    boolean canceled = end.cause().filter(StoredReasons::isCancellation).isPresent();
    Text meaning =
        generation instanceof Gather gather
            ? GatherExplainer.outcome(gather, end)
            : outcome(generation, end);
    add(
        "outcome",
        generation.number(),
        end.actor().orElse(null),
        end.at(),
        Explanation.effect(
            Text.format(
                "%s%s%s%s",
                end.outcome(),
                canceled ? " (the job was canceled): " : ": ",
                meaning,
                changesIn(generation))));
  }

  private Text changesIn(Generation generation) {
    List<MemberChange> own = changes.get(generation.number());
    return own == null ? Text.EMPTY : Text.of("; ", MemberChange.inWords(own));
  }

  private static Text outcome(Generation generation, End end) {
    Optional<Text> givenUp = givenUp(generation);
    if (givenUp.isPresent()) {
      return Text.of(Text.quote(end.reason().orElse("")), "; ", givenUp.get());
    }
    Set<String> came = new TreeSet<>(generation.arrived());
    Set<String> missing = new TreeSet<>(generation.missing());
    if (generation instanceof Barrier barrier && barrier.hasDiedOut()) {
      barrier.deadArrivals().forEach(it -> came.add(it.agent()));
      missing.removeAll(came);
    }
    Text arrived = Text.of(listOr("no agent", came), " arrived");
    Text reason =
        end.reason()
            .filter(given -> end.outcome() != SyncOutcome.TIMED_OUT)
            .map(given -> Text.of("; ", Text.quote(given)))
            .orElse(Text.EMPTY);
    Text absent = missing.isEmpty() ? Text.EMPTY : Text.format(", %s missing", list(missing));
    // The reason for an abort comes first, because the missing agents did not cause it.
    return end.outcome() == SyncOutcome.ABORTED
        ? Text.of(
            end.reason().map(given -> Text.of(Text.quote(given), "; ")).orElse(Text.EMPTY),
            arrived,
            absent)
        : Text.of(arrived, absent, reason);
  }

  private static Optional<Text> givenUp(Generation generation) {
    return Desertions.of("", Scope.NONE, generation).map(Desertion::words);
  }

  private void explainOpen(Generation open, Moment now) {
    Text meaning =
        open instanceof Gather gather
            ? GatherExplainer.stillOpen(gather)
            : givenUp(open)
                .map(it -> Text.of("ready again; ", it))
                .orElse(Text.format("still open, %s missing", listOr("no agent", open.missing())));
    add("open", open.number(), null, now, Explanation.effect(Text.of(meaning, changesIn(open))));
  }
}
