package io.agentsync.internal.history;

import static io.agentsync.internal.history.RecordExplainer.Explanation.effect;
import static io.agentsync.internal.history.RecordExplainer.Explanation.ignored;
import static io.agentsync.model.text.Phrases.time;

import io.agentsync.internal.diagnosis.Desertions;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.diagnosis.text.CauseText;
import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.Deadline;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.GuestOperation;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncPoint.ArrivalFate;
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
import io.agentsync.internal.syncpoint.SyncRecord.Lost;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.internal.syncpoint.SyncRecord.Removed;
import io.agentsync.internal.syncpoint.SyncRecord.Replay;
import io.agentsync.internal.syncpoint.SyncRecord.Timeout;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.internal.syncpoint.WithdrawalReason;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Severity;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Function;

/**
 * Explains single records: what each of them did, or why it was ignored. Applies each record to the
 * {@link SyncPoint} and compares the state before and after.
 */
record RecordExplainer(SyncPoint point, Scope scope) {

  /**
   * What a record did.
   *
   * @param counts whether it had an effect
   * @param meaning the effect, or the reason why there was none
   */
  record Explanation(boolean counts, Text meaning) {

    Explanation(boolean counts, CharSequence meaning) {
      this(counts, Text.of(meaning));
    }

    static Explanation effect(CharSequence meaning) {
      return new Explanation(true, meaning);
    }

    static Explanation ignored(CharSequence reason) {
      return new Explanation(false, Text.of("ignored: ", reason));
    }
  }

  Explanation head(Head record) {
    boolean first = point.blank();
    point.accept(record);
    if (!first) {
      return ignored("the journal had already been started");
    }
    String after = record.after() == 0 ? "" : " after generation " + record.after();
    Text agents =
        record.spec().map(spec -> Text.of(", for ", list(spec.required()))).orElse(Text.EMPTY);
    return effect(Text.format("started journal %d%s%s", record.epoch(), after, agents));
  }

  Explanation removed(Removed record) {
    point.accept(record);
    if (point.removed().isPresent()) {
      return effect(
          record.rotated()
              ? "closed this journal because of its size; the sync point continues in the next journal"
              : "removed the " + point.kind().noun());
    }
    return ignored(
        point
            .open()
            .map(open -> "generation %d is open".formatted(open.number()))
            .orElse("generation %d is not the latest".formatted(record.generation())));
  }

  Explanation declare(Declare record) {
    long next = point.nextNumber();
    point.accept(record);
    return point.nextNumber() > next
        ? effect(Text.of("opened the generation: needs ", needs(record.spec())))
        : notOpened(record.generation());
  }

  Explanation arrive(Arrive record) {
    long number = record.generation();
    long next = point.nextNumber();
    ArrivalFate before = point.fate(record.op(), number);
    boolean known =
        point.generation(number).filter(it -> it.arrived().contains(record.agent())).isPresent();
    point.accept(record);
    ArrivalFate fate = point.fate(record.op(), number);
    if (fate == before && (fate == ArrivalFate.COUNTED || fate == ArrivalFate.MISMATCHED)) {
      return ignored("repeats an earlier record");
    }
    return switch (fate) {
      case COUNTED -> arrived(record, number == next, known);
      case MISMATCHED -> refused(record);
      case WITHDRAWN -> ignored("this arrival had already been withdrawn");
      case IGNORED, UNSEEN ->
          number == point.open().map(Generation::number).orElse(point.nextNumber())
              ? ignored(
                  "its team differs from the declared team, or it refers to an unknown record")
              : notOpened(number);
    };
  }

  private Explanation arrived(Arrive record, boolean first, boolean again) {
    Generation generation = point.generation(record.generation()).orElseThrow();
    Spec spec = generation.spec();
    String status = record.status() == ArrivalStatus.OK ? "" : " with " + record.status();
    String count = "%d of %d".formatted(generation.arrived().size(), spec.required().size());
    String least =
        record
            .atLeast()
            .filter(agents -> agents > 0)
            .map("; at the deadline, continue with at least %d"::formatted)
            .orElse("");
    if (first) {
      return effect(
          Text.format(
              "opened the generation and arrived%s, %s: needs %s%s",
              status, count, needs(spec), least));
    }
    return effect("arrived%s%s, %s%s".formatted(again ? " again" : "", status, count, least));
  }

  private Explanation refused(Arrive record) {
    Text required =
        point
            .generation(record.generation())
            .map(it -> Text.format("{%s}", list(it.spec().required())))
            .orElse(Text.of("of this generation"));
    Text refused =
        record
            .view()
            .spec()
            .map(
                spec -> Text.format("refused: expected {%s}, not the team ", list(spec.required())))
            .orElse(Text.of("refused: not in the team "));
    return new Explanation(false, Text.of(refused, required));
  }

  Explanation mismatch(Mismatch record) {
    point.accept(record);
    return generation(record.generation(), record.nonce()).isPresent()
        ? effect(Text.format("refused: expected {%s}", list(record.expected())))
        : ignored("no such generation in this journal");
  }

  private Explanation notOpened(long number) {
    long next = point.nextNumber();
    Optional<Generation> open = point.open();
    if (number < next) {
      return open.filter(it -> it.number() == number).isPresent()
          ? ignored("the generation is already open")
          : ignored("the generation had already ended");
    }
    return ignored(
        open.map(it -> "generation %d is still open".formatted(it.number()))
            .orElse("the next generation is " + next));
  }

  Explanation withdraw(Withdraw record) {
    Optional<Generation> generation = point.generation(record.generation());
    if (generation.isPresent() && !generation.get().open()) {
      return ignored("the generation had already ended");
    }
    boolean arrived =
        generation.stream()
            .flatMap(it -> it.claims().stream())
            .map(Arrive::op)
            .anyMatch(record.claim()::equals);
    point.accept(record);
    if (point.gather().isPresent()) {
      return arrived
          ? effect("stopped waiting; the gather stays open")
          : ignored("this lead was not waiting");
    }
    if (arrived) {
      return effect(withdrawal(record, generation.orElseThrow()));
    }
    return point.fate(record.claim(), record.generation()) == ArrivalFate.WITHDRAWN
        ? effect("withdrew an arrival that is not in the journal yet")
        : ignored("no such arrival in this journal");
  }

  private Text withdrawal(Withdraw record, Generation left) {
    Text withdrew =
        Text.format(
            "withdrew, leaving %s of %s", left.arrived().size(), left.spec().required().size());
    return switch (record.because().orElse(null)) {
      case null -> withdrew;
      case WithdrawalReason.GaveUp known ->
          Text.of(withdrew, "; ", Desertions.inWords(known, scope));
      case WithdrawalReason.Death death ->
          Text.of(
              switch (death) {
                case WHILE_WAITING ->
                    "withdrawn, because its process had died while it was waiting";
                case BEFORE_RESTART ->
                    "withdrawn, because its process had died and the team was restarted";
              });
      case WithdrawalReason.Failure failure -> {
        CauseText cause =
            new CauseText(
                StoredReasons.read(failure.cause()),
                Severity.ERROR,
                scope,
                record.at().wall(),
                CauseText.Occasion.ENDED_BARRIER);
        yield Text.of("withdrawn by executeAll, because ", cause.message());
      }
    };
  }

  Explanation timeout(Timeout record) {
    Optional<Generation> generation = generation(record.generation(), record.nonce());
    return ending(
        record,
        generation,
        Text.of("the deadline passed", after(generation, Optional.of(record.deadline()))),
        "the deadline no longer applied");
  }

  /** Names the agent that had set a deadline, since the shortest timeout counts for all. */
  private static Text after(Optional<Generation> generation, Optional<String> deadline) {
    for (Generation open : generation.stream().toList()) {
      for (Deadline passed : open.deadlines()) {
        if (deadline.filter(passed.id()::equals).isPresent()) {
          return open.arrivalOf(passed)
              .map(it ->
                  Text.format(" %s after %s arrived", time(passed.after()), Text.agent(it.agent())))
              .orElse(Text.EMPTY);
        }
      }
    }
    return Text.EMPTY;
  }

  Explanation force(Force record) {
    Optional<Generation> generation = generation(record.generation(), record.nonce());
    return ending(
        record,
        generation,
        Text.of(
            "let the waiting agents continue",
            after(generation, record.deadline()),
            why(record.reason())),
        point.gather().isPresent()
            ? "no lead had come yet"
            : "the deadline no longer applied, or too few agents were left");
  }

  Explanation abort(Abort record) {
    return ending(
        record,
        generation(record.generation(), record.nonce()),
        Text.of("aborted the ", point.kind().generation(), why(record.reason())),
        "one of the arrivals that it refers to had been withdrawn");
  }

  Explanation replay(Replay record) {
    point.accept(record);
    return effect("came back after a restart, to replay generation " + record.generation());
  }

  Explanation guestNote(GuestNote record) {
    boolean wasDue =
        new GuestOperation(record.agent(), record.intent(), record.round()).isDueAt(point);
    point.accept(record);
    return switch (record.intent()) {
      case APPLIES, ASKS_FOR_ACKNOWLEDGMENT ->
          wasDue
              ? effect("applied to join as a guest (no arrival is withdrawn)")
              : ignored(
                  "an application to join as a guest, which was repeated, out of date or one too many");
      case LAPSES ->
          wasDue
              ? effect(
                  "was no longer waiting to join as a guest, so a member ended its application")
              : ignored("its application to join as a guest had already ended");
      case RETRACTS ->
          wasDue
              ? effect("withdrew its application to join as a guest")
              : ignored("its application to join as a guest had already ended");
      case LEAVES ->
          wasDue
              ? effect("asked to leave the team after this phase (its arrival still counts)")
              : ignored("a request to leave the team, which was repeated or came after its wait");
    };
  }

  Explanation dismiss(Dismiss record) {
    point.accept(record);
    return effect(
        switch (record.how()) {
          case ACCEPTED -> "the job's program returned with this outcome";
          case HANDLED -> "the job's program caught this failure, and returned with a later result";
          case UNUSED -> "the job's program returned without using this outcome";
        });
  }

  Explanation lost(Lost record) {
    return ending(
        record,
        generation(record.generation(), record.nonce()),
        record.agents().stream().allMatch(it -> StoredReasons.namesLossOf(it, record.reason()))
            ? Text.quote(record.reason())
            : Text.format("lost %s: %s", list(record.agents()), Text.quote(record.reason())),
        "the agents had already arrived or were not needed");
  }

  private Explanation ending(
      SyncRecord record, Optional<Generation> generation, CharSequence effect, String otherwise) {
    return whileOpen(
        generation,
        open -> {
          point.accept(record);
          return open.open() ? ignored(otherwise) : effect(effect);
        });
  }

  Explanation excuse(Excuse record) {
    String agent = record.agent();
    return whileOpen(
        generation(record.generation(), record.nonce()),
        open -> {
          boolean needed =
              open.spec().required().contains(agent) && !open.excused().contains(agent);
          point.accept(record);
          return (open instanceof Gather gather ? gather.lastOp().equals(record.op()) : needed)
              ? effect(Text.format("excused %s%s", Text.agent(agent), why(record.reason())))
              : ignored(Text.of("the generation was not waiting for ", Text.agent(agent)));
        });
  }

  Explanation extend(Extend record) {
    return whileOpen(
        generation(record.generation(), record.nonce()),
        open -> {
          int before = open.extensions().size();
          point.accept(record);
          String by = time(record.by());
          String change =
              record.overdue()
                  ? "extended the expired deadline to %s after this event".formatted(by)
                  : "extended the deadline by " + by;
          return open.extensions().size() > before
              ? effect(Text.of(change, why(record.reason())))
              : ignored("the deadline no longer applied");
        });
  }

  Explanation ended(Ended record) {
    point.accept(record);
    return generation(record.generation(), record.nonce()).isPresent()
        ? effect("announced the outcome")
        : ignored("no such generation in this journal");
  }

  /** Explains a record that has an effect on open generations only. */
  private Explanation whileOpen(
      Optional<Generation> generation, Function<Generation, Explanation> explanation) {
    if (generation.isEmpty()) {
      return ignored("no such generation in this journal");
    }
    return generation.get().open()
        ? explanation.apply(generation.get())
        : ignored("the generation had already ended");
  }

  private Optional<Generation> generation(long number, String nonce) {
    return point.generation(number).filter(it -> it.nonce().equals(nonce));
  }

  private static Text needs(Spec spec) {
    Text agents = list(spec.required());
    Text needed =
        spec.rule() instanceof CompletionRule.Quorum quorum
            ? Text.format("%d of %s", quorum.least(), agents)
            : agents;
    return Text.format("%s within %s", needed, time(spec.timeout()));
  }

  static Text list(Collection<String> agents) {
    return Text.agents(agents, Phrases::list);
  }

  static Text listOr(String none, Collection<String> agents) {
    return agents.isEmpty() ? Text.of(none) : list(agents);
  }

  private static Text why(Optional<String> reason) {
    return reason.map(it -> Text.of(": ", Text.quote(it))).orElse(Text.of(" (no reason given)"));
  }
}
