package io.agentsync.internal.history;

import static io.agentsync.internal.history.RecordExplainer.Explanation.effect;
import static io.agentsync.internal.history.RecordExplainer.Explanation.ignored;
import static io.agentsync.internal.history.RecordExplainer.list;
import static io.agentsync.internal.history.RecordExplainer.listOr;
import static io.agentsync.model.text.Phrases.count;
import static io.agentsync.model.text.Phrases.time;

import io.agentsync.internal.diagnosis.GatherOutcomes;
import io.agentsync.internal.history.RecordExplainer.Explanation;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.internal.syncpoint.GatherRecord;
import io.agentsync.internal.syncpoint.GatherRecord.Carry;
import io.agentsync.internal.syncpoint.GatherRecord.Collect;
import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.GatherRecord.Discard;
import io.agentsync.internal.syncpoint.GatherRecord.Evidence;
import io.agentsync.internal.syncpoint.GatherRecord.GiveUp;
import io.agentsync.internal.syncpoint.GatherRecord.Inputs;
import io.agentsync.internal.syncpoint.GatherRecord.Lead;
import io.agentsync.internal.syncpoint.GatherRecord.Lose;
import io.agentsync.internal.syncpoint.GatherRecord.Reopen;
import io.agentsync.internal.syncpoint.GatherRecord.Start;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.InputChanges;
import io.agentsync.internal.syncpoint.OriginRecord;
import io.agentsync.internal.syncpoint.OriginRecord.Called;
import io.agentsync.internal.syncpoint.OriginRecord.MadeFrom;
import io.agentsync.internal.syncpoint.OriginRecord.Revise;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.model.Delivery.Status;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Explains the records that only a gather has, as {@link RecordExplainer} does for the others. It
 * gives the size of a result, and never the result itself.
 *
 * @param names the display names at the end of the journal, by worker
 */
record GatherExplainer(SyncPoint point, Map<String, String> names) {

  private static final String ENDED = "the gather had already ended";

  /** The kind of a record, its agent, and what it did. */
  record Event(String what, Optional<String> who, Explanation explanation) {
    Event(String what, String who, Explanation explanation) {
      this(what, Optional.of(who), explanation);
    }
  }

  /** Applies a record, and explains it. */
  Event explain(GatherRecord record) {
    Optional<Gather> before = point.gather();
    boolean wasOpen = before.map(Gather::open).orElse(true);
    boolean hadPlan = before.flatMap(Gather::plan).isPresent();
    boolean repeated =
        before
            .filter(it -> it.receipt(record.op()).isPresent() || it.lastOp().equals(record.op()))
            .isPresent();
    boolean retry =
        record instanceof Start it
            && it.inJob()
            && before.filter(known -> known.hasCountedFailure(it.agent())).isPresent();
    point.accept(record);
    Gather gather = point.gather().orElse(null);
    if (gather == null || repeated) {
      return event(
          record, ignored(repeated ? "repeats an earlier record" : "this journal has no gather"));
    }
    if (record instanceof Reopen it) {
      return event(record, reopening(it, gather));
    }
    if (record instanceof Inputs it) {
      return event(record, effect("recorded " + changes(it.changes())));
    }
    if (record instanceof OriginRecord it) {
      return ofOrigin(it, gather);
    }
    if (record instanceof Carry it) {
      return new Event("carry", it.delivery().agent(), effect(carried(it)));
    }
    if (retry && gather.receipt(record.op()).equals(Optional.of(Status.RECORDED))) {
      return event(
          record,
          effect(Text.format("started a retry%s, which takes back its failure", subject(record))));
    }
    boolean open = wasOpen && attemptOf(record) >= gather.number();
    return event(record, open ? whileOpen(record, gather, hadPlan) : afterTheEnd(record));
  }

  /** Returns the attempt that a record belongs to, once the record has been applied (JOB-4). */
  long attemptOf(GatherRecord record) {
    return switch (record) {
      case Lose it -> it.attempt();
      case Inputs it -> it.attempt();
      case Collect it -> it.attempt();
      default -> point.gather().map(Gather::number).orElse(Gather.NUMBER);
    };
  }

  private static Event ofOrigin(OriginRecord record, Gather gather) {
    return switch (record) {
      case MadeFrom it ->
          new Event(
              "origin",
              it.agent(),
              effect(
                  it.origin().files().isEmpty()
                      ? "recorded its work"
                      : "recorded what its result is made from"));
      case Called it ->
          new Event("call", it.agent(), effect("recorded a digest of its environment"));
      case Revise it -> {
        String what =
            switch (it.how()) {
              case HOLD -> "held back the results of %s, because of a change";
              case KEEP -> "kept the results of %s";
              case DROP -> "dropped the outdated results of %s";
            };
        yield new Event(
            "revise",
            Optional.empty(),
            gather.receipt(it.op()).isPresent()
                ? effect(Text.format(what, list(it.workers())))
                : gather.end().filter(end -> end.op().equals(it.op())).isPresent()
                    ? effect("ended the attempt, whose lead had received an outdated result")
                    : ignored(ENDED));
      }
      default ->
          new Event("format", Optional.empty(), effect("marked the journal as having revisions"));
    };
  }

  private static String carried(Carry record) {
    return "has %s from an attempt that a cleanup has deleted"
        .formatted(record.delivery().failure().isEmpty() ? "a result" : "an accepted failure");
  }

  private static String changes(InputChanges changes) {
    String renamed = "the current names of " + count(changes.names().size(), "input");
    if (changes.order().isEmpty()) {
      return renamed;
    }
    return "the order of the inputs" + (changes.names().isEmpty() ? "" : ", and " + renamed);
  }

  private static Explanation reopening(Reopen record, Gather newest) {
    if (newest.isTrimmed() && newest.attempts().size() == 1 && newest.nonce().equals(record.op())) {
      return effect(
          Text.format(
              "began attempt %d%s; a cleanup has deleted the earlier ones",
              newest.number(), occasion(record)));
    }
    return newest.nonce().equals(record.op())
        ? effect(
            Text.format(
                "began attempt %d%s, with the results of %s",
                newest.number(), occasion(record), listOr("no worker", newest.succeeded())))
        : ignored("the gather had changed since the caller read it");
  }

  private static Text occasion(Reopen record) {
    return switch (record.why()) {
      case REDO -> Text.of(" to redo ", list(record.dropped()));
      case OTHER_INPUTS -> Text.of(" for other input");
      default -> Text.EMPTY;
    };
  }

  private static Event event(GatherRecord record, Explanation explanation) {
    return switch (record) {
      case Start it -> new Event("start", it.agent(), explanation);
      case Deliver it -> new Event("deliver", it.agent(), explanation);
      case Lead it -> new Event("gather", it.agent(), explanation);
      case Lose it -> new Event("lose", it.agent(), explanation);
      case Evidence it -> new Event("evidence", it.agent(), explanation);
      case Inputs it -> new Event("inputs", it.agent(), explanation);
      case Collect it -> new Event("collect", it.agent(), explanation);
      case GiveUp it -> new Event("giveup", it.agent(), explanation);
      case Reopen it -> new Event("reopen", it.actor(), explanation);
      default -> new Event("discard", Optional.empty(), explanation);
    };
  }

  private Explanation whileOpen(GatherRecord record, Gather gather, boolean hadPlan) {
    boolean counted = gather.lastOp().equals(record.op());
    Status receipt = gather.receipt(record.op()).orElse(Status.RECORDED);
    return switch (record) {
      case Start _ when receipt == Status.ALREADY_DELIVERED ->
          ignored("the worker came again, but had already delivered a result");
      case Start _ when receipt == Status.UNEXPECTED ->
          new Explanation(false, "unexpected: started, but the lead did not ask for this worker");
      case Start _ -> effect(Text.of("started its work", subject(record)));
      case Deliver it -> delivery(it, receipt, counted);
      case Lead it ->
          counted
              ? effect(hadPlan ? "joined the wait as a lead" : waitsFor(it.plan()))
              : new Explanation(
                  false,
                  Text.format(
                      "refused: asked for %s, but the first lead asked for %s",
                      workers(it.plan()), workers(gather.plan().orElseThrow())));
      case Lose it ->
          counted
              ? effect(Text.of("was lost: ", Text.quote(it.reason())))
              : ignored("the worker was not awaited, or had started again");
      case Evidence it ->
          it.cause()
              .map(cause -> effect("has no result; the recorded cause is " + cause.kind()))
              .orElse(ignored("its cause cannot be read"));
      case GiveUp _ ->
          counted
              ? effect("did not start again in time, so its failure counts")
              : ignored("the gather was no longer waiting for that retry");
      case Collect _ -> ignored("the gather had not ended");
      case Discard _ -> discarding(gather);
      case Reopen _, Inputs _, OriginRecord _, Carry _ ->
          throw new IllegalArgumentException("Already explained: " + record);
    };
  }

  private static Explanation discarding(Gather gather) {
    if (gather.isUnused()) {
      return effect("the job's program returned without using the gather, which ended it");
    }
    return gather.open()
        ? ignored("the gather had changed since the cleanup read it")
        : effect("a cleanup ended the gather, because no lead had collected it");
  }

  private Text subject(GatherRecord record) {
    String name = record instanceof Start it ? names.get(it.agent()) : null;
    return name == null ? Text.EMPTY : Text.of(" on ", Text.quote(name));
  }

  private static Explanation afterTheEnd(GatherRecord record) {
    if (record instanceof Deliver it) {
      return new Explanation(false, Text.format("late: delivered %s after the end", content(it)));
    }
    return record instanceof Collect ? effect("collected the outcome") : ignored(ENDED);
  }

  private static Explanation delivery(Deliver record, Status receipt, boolean counted) {
    if (receipt == Status.TOO_LARGE && record.optional()) {
      return ignored("the journal had no room for the result, which is stored separately");
    }
    if (!counted) {
      return ignored("the worker had already delivered a result");
    }
    Text delivered = Text.of("delivered ", content(record));
    return switch (receipt) {
      case UNEXPECTED ->
          new Explanation(
              false, Text.of("unexpected: the lead did not ask for it, but it ", delivered));
      case TOO_LARGE -> effect("failed: " + record.refusal().message());
      default -> effect(delivered);
    };
  }

  private static Text content(Deliver record) {
    if (record.failure().isPresent()) {
      return Text.format("a failure (%s)", Text.quote(record.failure().get().message()));
    }
    return record.payload().isEmpty() && record.bytes() == 0
        ? Text.of("a success without a result")
        : Text.of("a result of " + count(record.bytes(), "byte"));
  }

  private static Text waitsFor(GatherPlan plan) {
    String limit =
        plan.endRules()
            .eachWithin()
            .map(each -> ", each within %s of its start".formatted(time(each)))
            .orElse(" within " + time(plan.timeout()));
    return Text.of(
        "began to wait: needs ",
        workers(plan),
        limit,
        plan.endRules().failFast() ? "; fails fast" : "",
        plan.endRules().retryGrace().map(it -> "; allows " + time(it) + " for a retry").orElse(""));
  }

  private static Text workers(GatherPlan plan) {
    Text all =
        plan.workers().isEmpty()
            ? Text.of("any " + count(plan.size(), "worker"))
            : list(plan.workers());
    String bound = plan.endRules().quorum() ? "the first" : "at least";
    return plan.atLeast().map(least -> Text.format("%s %d of %s", bound, least, all)).orElse(all);
  }

  /** Says what became of the workers. */
  static Text outcome(Gather gather, End end) {
    GatherSnapshot snapshot = GatherSnapshot.of("", Optional.empty(), gather, end.at());
    GatherStatus status = snapshot.status();
    Set<String> failed = new TreeSet<>(gather.arrived());
    failed.removeAll(status.succeeded());
    List<CharSequence> parts = new ArrayList<>();
    parts.add(Text.of(listOr("no worker", status.succeeded()), " succeeded"));
    if (!failed.isEmpty()) {
      parts.add(Text.of(list(failed), " failed"));
    }
    Set<String> missing = new TreeSet<>(gather.missing());
    Set<String> spare = new TreeSet<>();
    if (!GatherOutcomes.neededMissingWorkers(snapshot)) {
      status
          .failures()
          .forEach((worker, failure) -> {
            if (failure.kind() == WorkerFailure.Kind.MISSING) {
              spare.add(worker);
            }
          });
      missing.removeAll(spare);
    }
    if (!missing.isEmpty()) {
      parts.add(Text.of(list(missing), " missing"));
    }
    if (!spare.isEmpty()) {
      parts.add(Text.of(list(spare), " not needed"));
    }
    if (!status.unexpected().isEmpty()) {
      parts.add(Text.of(list(status.unexpected()), " unexpected"));
    }
    snapshot.excuses().or(() -> end.reason().map(Text::quote)).ifPresent(parts::add);
    return Text.join("; ", parts);
  }

  /** Says what an open gather is waiting for. */
  static Text stillOpen(Gather open) {
    if (open.plan().isEmpty()) {
      return Text.of("still open, no lead has come yet");
    }
    int places = open.plan().get().size() - open.spec().required().size();
    List<CharSequence> parts = new ArrayList<>();
    if (!open.missing().isEmpty()) {
      parts.add(Text.of(list(open.missing()), " missing"));
    }
    if (places > 0) {
      parts.add(count(places, "unnamed worker") + " missing");
    }
    if (!open.awaitedRetries().isEmpty()) {
      parts.add(
          Text.of(
              "waiting for a retry of ",
              list(open.awaitedRetries().stream().map(Deliver::agent).toList())));
    }
    if (open.waiting().isEmpty()) {
      parts.add("no lead is waiting");
    }
    return Text.of("still open, ", Text.join("; ", parts));
  }
}
