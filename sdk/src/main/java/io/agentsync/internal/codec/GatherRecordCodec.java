package io.agentsync.internal.codec;

import io.agentsync.internal.codec.SyncRecordCodec.CauseCodec;
import io.agentsync.internal.syncpoint.DeliverOperation.Content;
import io.agentsync.internal.syncpoint.EndRules;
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
import io.agentsync.internal.syncpoint.InputChanges;
import io.agentsync.internal.syncpoint.OriginRecord;
import io.agentsync.internal.syncpoint.ResultLimits;
import io.agentsync.internal.syncpoint.ResultLimits.Limit;
import io.agentsync.internal.syncpoint.ResultReference;
import io.agentsync.internal.syncpoint.RunMark;
import io.agentsync.internal.syncpoint.StoredFailure;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.Origin;
import io.agentsync.model.text.SentSubclass;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Converts the records that only gathers have, on behalf of {@link SyncRecordCodec}. */
public final class GatherRecordCodec {

  private GatherRecordCodec() {}

  /**
   * Returns a worker's result as it will be read from the journal.
   *
   * @param result null or an empty optional for a success without a result
   * @throws InvalidRequestException if it is too large, or would not arrive unchanged
   */
  public static Content content(String worker, @Nullable Object result, ResultWriter writer) {
    try {
      Optional<StoredPayload> read = writer.write(worker, result);
      return new Content(read, read.map(StoredPayload::size).orElse(0), Optional.empty());
    } catch (UnusableValueException e) {
      throw e.ofResult("The result of worker " + worker);
    }
  }

  static GatherRecord read(String kind, FieldReader in) throws DamagedRecordException {
    return switch (kind) {
      case "start" ->
          new Start(
              in.id("op"),
              in.agent("agent"),
              in.optionalId("session"),
              in.optionalFlag("inJob"),
              new GatherRecord.Task(
                  in.optionalText("displayName"),
                  in.optionalText("command"),
                  in.optionalFlag("stops")),
              in.moment());
      case "deliver" -> delivery(in);
      case "gather" ->
          new Lead(
              in.id("op"),
              in.agent("agent"),
              in.optionalId("session"),
              plan(in),
              in.optionalFlag("streams"),
              in.optionalFlag("stays"),
              in.optionalFlag("inProgram"),
              in.find("fanOut") instanceof Boolean stated ? Optional.of(stated) : Optional.empty(),
              inputs(in),
              Boolean.TRUE.equals(in.find("async")),
              in.moment());
      case "lose" ->
          new Lose(
              in.id("op"),
              attempt(in),
              in.agent("agent"),
              in.optionalId("start"),
              in.text("reason"),
              in.moment());
      case "evidence" -> evidence(in);
      case "revise" -> OriginCodec.readRevise(in);
      case "collect" ->
          new Collect(in.id("op"), attempt(in), in.agent("agent"), run(in), in.moment());
      case "carry" ->
          new Carry(delivery(in), in.optionalText("command"), in.optionalFlag("pinned"));
      case "discard" ->
          new Discard(in.id("op"), in.id("after"), in.optionalFlag("unused"), in.moment());
      case "giveup" -> new GiveUp(in.id("op"), in.agent("agent"), in.id("delivery"), in.moment());
      case "reopen" ->
          new Reopen(
              in.id("op"),
              attempt(in),
              in.optionalId("after"),
              in.text("actor"),
              in.optionalAgents("drop"),
              in.lenientConstant("why", Reopen.Why.values()).orElse(Reopen.Why.REQUESTED),
              in.moment());
      default -> throw new DamagedRecordException("is of an unknown kind");
    };
  }

  private static Optional<RunMark> run(FieldReader in) throws DamagedRecordException {
    Instant within = in.findTime("run");
    return within == null
        ? Optional.empty()
        : Optional.of(new RunMark(within, in.optionalFlag("first")));
  }

  private static GatherRecord evidence(FieldReader in) throws DamagedRecordException {
    String op = in.id("op");
    long attempt = in.find("attempt") instanceof Long number ? number : Gather.NUMBER;
    String agent = in.agent("agent");
    OriginRecord origin = OriginCodec.readEvidence(op, agent, in);
    if (origin != null) {
      return origin;
    }
    InputChanges changes = inputs(in);
    return changes.isEmpty()
        ? new Evidence(op, agent, CauseCodec.read(in), in.moment())
        : new Inputs(op, attempt, agent, changes, in.moment());
  }

  /** Skips what is invalid, so that the record still counts. */
  private static InputChanges inputs(FieldReader in) throws DamagedRecordException {
    if (!(in.find("inputs") instanceof Map<?, ?> fields)) {
      return InputChanges.NONE;
    }
    Map<String, String> names = new TreeMap<>();
    if (fields.get("names") instanceof Map<?, ?> byWorker) {
      byWorker.forEach((worker, name) -> {
        if (name instanceof String text) {
          names.put(String.valueOf(worker), text);
        }
      });
    }
    return new InputChanges(
        fields.get("order") instanceof List<?> order ? positions(order) : List.of(), names);
  }

  /** Returns the values if they have each position once, and otherwise nothing. */
  private static List<Integer> positions(List<?> values) {
    Set<Integer> positions = new LinkedHashSet<>();
    for (Object value : values) {
      if (value instanceof Long position && position >= 0 && position < values.size()) {
        positions.add(position.intValue());
      }
    }
    return positions.size() == values.size() ? List.copyOf(positions) : List.of();
  }

  /** Asks for the fields in the order of {@link #writeResult}, or the line is parsed twice. */
  private static Deliver delivery(FieldReader in) throws DamagedRecordException {
    String op = in.id("op");
    String agent = in.agent("agent");
    Optional<StoredPayload> payload = in.payload();
    List<SentSubclass> subclasses = SubclassCodec.read(in);
    long bytes = in.countOrZero("bytes");
    boolean optional = in.optionalFlag("optional");
    FieldReader value = in.findObject("value");
    ResultReference reference = value == null ? null : reference(value, subclasses);
    Origin origin = OriginCodec.readOrigin(in);
    return new Deliver(
        op,
        agent,
        reference == null ? SubclassCodec.attach(payload, subclasses) : Optional.of(reference),
        reference == null ? bytes : reference.size(),
        failure(in.findObject("failure")),
        in.moment(),
        ErrorDetailCodec.read(in),
        optional,
        origin);
  }

  private static ResultReference reference(FieldReader in, List<SentSubclass> subclasses)
      throws DamagedRecordException {
    return new ResultReference(
        in.agent("id"),
        (int) Math.min(in.countOrZero("size"), Integer.MAX_VALUE),
        in.number("crc"),
        (int) in.number("hash"),
        in.optionalFlag("text"),
        in.text("begins"),
        subclasses);
  }

  private static long attempt(FieldReader in) throws DamagedRecordException {
    return Math.max(Gather.NUMBER, in.countOrZero("attempt"));
  }

  private static Optional<StoredFailure> failure(@Nullable FieldReader in)
      throws DamagedRecordException {
    if (in == null) {
      return Optional.empty();
    }
    WorkerFailure failure =
        new WorkerFailure(
            WorkerFailure.Kind.FAILED,
            in.text("message"),
            in.optionalText("exception"),
            in.find("exitCode") instanceof Long code
                ? Optional.of(code.intValue())
                : Optional.empty(),
            Optional.empty());
    Optional<String> limit =
        in.find("limit") instanceof String name ? Optional.of(name) : Optional.empty();
    return Optional.of(
        new StoredFailure(
            failure,
            Limit.read(limit, failure.message()),
            in.find("own") instanceof String words ? Optional.of(words) : Optional.empty(),
            Boolean.TRUE.equals(in.find("stop"))));
  }

  private static GatherPlan plan(FieldReader in) throws DamagedRecordException {
    Set<String> workers = in.optionalAgents("workers");
    Optional<Integer> expected = in.optionalCount("expect");
    if (workers.isEmpty() == expected.isEmpty()) {
      throw new DamagedRecordException(
          "must have exactly one of the fields \"workers\" and \"expect\"");
    }
    try {
      return new GatherPlan(
          workers,
          expected.orElse(workers.size()),
          in.optionalCount("atLeast"),
          in.duration("timeoutMillis"),
          new EndRules(
              in.optionalFlag("quorum"),
              in.optionalFlag("failFast"),
              in.optionalTimeout("retryGraceMillis"),
              in.optionalTimeout("eachWithinMillis")));
    } catch (InvalidRequestException e) {
      throw new DamagedRecordException("has an invalid plan: " + e.getMessage());
    }
  }

  static void write(FieldWriter out, GatherRecord record) {
    switch (record) {
      case Start it -> {
        begin(out, "start", it).put("agent", it.agent()).put("session", it.supervisor());
        out.putIfTrue("inJob", it.inJob()).put("displayName", it.task().displayName());
        out.put("command", it.task().command()).putIfTrue("stops", it.task().stops());
      }
      case Deliver it -> {
        writeResult(begin(out, "deliver", it).put("agent", it.agent()), it);
        OriginCodec.write(out, it.origin());
        it.failure().ifPresent(failure -> write(out, failure));
      }
      case Lead it -> {
        GatherPlan plan = it.plan();
        begin(out, "gather", it).put("agent", it.agent()).put("session", it.session());
        if (plan.workers().isEmpty()) {
          out.put("expect", plan.size());
        }
        out.putIfAny("workers", plan.workers()).put("atLeast", plan.atLeast());
        out.put("timeoutMillis", plan.timeout().toMillis());
        out.putIfTrue("streams", it.streams()).putIfTrue("stays", it.stays());
        out.putIfTrue("inProgram", it.inProgram()).put("fanOut", it.fanOut());
        EndRules rules = plan.endRules();
        out.putIfTrue("quorum", rules.quorum()).putIfTrue("failFast", rules.failFast());
        out.put("retryGraceMillis", rules.retryGrace().map(Duration::toMillis));
        out.put("eachWithinMillis", rules.eachWithin().map(Duration::toMillis));
        write(out, it.inputs());
        out.putIfTrue("async", it.async());
      }
      case Inputs it ->
          write(begin(out, "evidence", it, it.attempt()).put("agent", it.agent()), it.changes());
      case Lose it -> {
        begin(out, "lose", it, it.attempt()).put("agent", it.agent());
        out.put("start", it.start()).put("reason", it.reason());
      }
      case Evidence it ->
          CauseCodec.write(begin(out, "evidence", it).put("agent", it.agent()), it.cause());
      case Collect it -> {
        begin(out, "collect", it, it.attempt()).put("agent", it.agent());
        it.run().ifPresent(run -> out.time("run", run.within()).putIfTrue("first", run.first()));
      }
      case Carry it -> {
        writeResult(begin(out, "carry", it).put("agent", it.delivery().agent()), it.delivery());
        it.delivery().failure().ifPresent(failure -> write(out, failure));
        out.put("command", it.command()).putIfTrue("pinned", it.pinned());
      }
      case OriginRecord it -> OriginCodec.write(out, it);
      case Discard it ->
          begin(out, "discard", it).put("after", it.after()).putIfTrue("unused", it.unused());
      case GiveUp it ->
          begin(out, "giveup", it).put("agent", it.agent()).put("delivery", it.failure());
      case Reopen it -> {
        begin(out, "reopen", it, it.attempt()).put("after", it.after()).put("actor", it.actor());
        out.putIfAny("drop", it.dropped());
        if (it.why() != Reopen.Why.REQUESTED) {
          out.put("why", it.why().name());
        }
      }
    }
    out.at(record.at());
    if (record instanceof Deliver it) {
      ErrorDetailCodec.write(out, it.detail());
    }
  }

  private static void writeResult(FieldWriter out, Deliver record) {
    if (record.payload().orElse(null) instanceof ResultReference it) {
      SubclassCodec.write(out, record.payload());
      // A reader that knows no references finds no room for this size, and so sees a failure.
      out.put("bytes", ResultLimits.IN_JOURNAL + 1);
      out.begin("value").put("id", it.id()).put("size", it.size()).put("crc", it.checksum());
      out.put("hash", it.hash()).putIfTrue("text", it.isText()).put("begins", it.start()).end();
      return;
    }
    SubclassCodec.write(out.put("payload", record.payload()), record.payload());
    if (record.bytes() > 0) {
      out.put("bytes", record.bytes());
    }
    out.putIfTrue("optional", record.optional());
  }

  private static void write(FieldWriter out, InputChanges changes) {
    if (!changes.isEmpty()) {
      out.begin("inputs");
      out.put("order", Optional.of(changes.order()).filter(it -> !it.isEmpty()));
      out.put("names", Optional.of(changes.names()).filter(it -> !it.isEmpty())).end();
    }
  }

  private static void write(FieldWriter out, StoredFailure stored) {
    WorkerFailure failure = stored.failure();
    out.begin("failure").put("message", failure.message());
    out.put("exception", failure.exception()).put("exitCode", failure.exitCode());
    out.put("limit", Limit.write(stored.limit(), failure.message()));
    out.put("own", stored.ownWords()).putIfTrue("stop", stored.stop()).end();
  }

  private static FieldWriter begin(FieldWriter out, String kind, GatherRecord record) {
    return out.put("kind", kind).put("op", record.op());
  }

  private static FieldWriter begin(
      FieldWriter out, String kind, GatherRecord record, long attempt) {
    begin(out, kind, record);
    return attempt == Gather.NUMBER ? out : out.put("attempt", attempt);
  }
}
