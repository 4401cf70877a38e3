package io.agentsync.internal.codec;

import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.internal.syncpoint.CauseFacts.Wait;
import io.agentsync.internal.syncpoint.Dismissal;
import io.agentsync.internal.syncpoint.ExpectedSpec;
import io.agentsync.internal.syncpoint.GatherRecord;
import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.OriginRecord.LaterFormat;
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
import io.agentsync.internal.syncpoint.WithdrawalReason;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.CauseKind;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Converts the records of a sync point's journal to JSON and back. Each kind is read and written in
 * the same order of fields.
 *
 * <p>This class is thread-safe.
 */
public final class SyncRecordCodec {

  /** The format of a gather's journal that has been trimmed, and so has carry records (JOB-15). */
  private static final long TRIMMED = 2;

  private SyncRecordCodec() {}

  /**
   * Returns a record as one JSON object in UTF-8, without a line feed.
   *
   * @throws InvalidRequestException if it is longer than 256 KiB
   */
  public static byte[] encode(SyncRecord record) {
    byte[] bytes = toBytes(record, false);
    if (bytes.length > Json.LONGEST) {
      bytes = toBytes(record, true);
    }
    if (bytes.length > Json.LONGEST) {
      if (record instanceof Arrive it && it.payload().isPresent()) {
        int size = it.payload().get().size();
        if (bytes.length - size <= Json.LONGEST) {
          throw PayloadErrors.tooLarge(it.agent(), size, bytes.length);
        }
      }
      if (record instanceof Deliver it && it.payload().isPresent()) {
        throw PayloadErrors.tooLarge(it.agent(), (int) it.bytes(), bytes.length);
      }
      if (record instanceof GatherRecord.Lead it) {
        throw new InvalidRequestException(
            "The names of %d workers do not fit into a record of 256 KiB. Give their number instead, with --expect or expect(...)."
                .formatted(it.plan().size()));
      }
      throw new InvalidRequestException(
          "The journal record would be %d bytes long, but the limit is 256 KiB. Use fewer agents or shorter text."
              .formatted(bytes.length));
    }
    return bytes;
  }

  private static byte[] toBytes(SyncRecord record, boolean omitsSubclasses) {
    FieldWriter out = new FieldWriter();
    out.omitsSubclasses = omitsSubclasses;
    write(out, record);
    return out.toBytes();
  }

  /**
   * Returns the record in those bytes.
   *
   * @throws DamagedRecordException if they are not a valid record, which all processes ignore
   * @throws UnknownFormatException if they begin a journal in another format
   */
  public static SyncRecord decode(byte[] bytes)
      throws DamagedRecordException, UnknownFormatException {
    PlainLineReader line = new PlainLineReader(bytes);
    try {
      SyncRecord record = read(line);
      if (line.isAtEnd()) {
        return record;
      }
    } catch (DamagedRecordException | UnknownFormatException e) {
      // The line may still be valid JSON in a different layout, so try the general parser.
    }
    return read(FieldReader.of(Json.readAroundPayload(bytes)));
  }

  /**
   * Returns an agent's payload as it will be read from the journal; empty for an empty optional.
   *
   * @throws InvalidRequestException if it is too large, or would not arrive unchanged
   */
  public static Optional<StoredPayload> payload(String agent, Object value) {
    return PayloadWriter.throughJson(agent, value);
  }

  /** Like the other form, for a payload that will be read as a type. */
  public static Optional<StoredPayload> payload(String agent, Object value, Class<?> type) {
    return PayloadWriter.throughJson(agent, value, type);
  }

  /**
   * As {@link #payload}, but never refuses, since the failure has to be recorded in any case. Text
   * is truncated, and any other value that cannot be sent is replaced by the reason for that.
   */
  public static Optional<StoredPayload> payloadOfFailure(String agent, Object payload) {
    return PayloadWriter.ofFailure(agent, payload);
  }

  /** Reads a record. Too long to be inlined, so it is compiled only once. */
  static SyncRecord read(FieldReader in) throws DamagedRecordException, UnknownFormatException {
    String kind = in.text("kind");
    return switch (kind) {
      case "arrive" -> {
        Arrive it =
            new Arrive(
                in.id("op"),
                in.positive("generation"),
                in.agent("agent"),
                in.optionalId("session"),
                view(in),
                in.optionalTimeout("timeoutMillis"),
                in.optionalCount("atLeast"),
                in.constant("status", ArrivalStatus.values(), ArrivalStatus.OK),
                SubclassCodec.attach(in.payload(), SubclassCodec.read(in)),
                in.flag("blocking"),
                PhaseCodec.readMembership(in),
                CallerCodec.read(in),
                in.moment());
        yield Boolean.TRUE.equals(in.find("replay")) && it.view().like().isPresent()
            ? new Replay(
                it.op(), it.generation(), it.view().like().get(), it.agent(), it.session(), it.at())
            : it;
      }
      case "ended" ->
          new Ended(
              in.id("op"),
              in.positive("generation"),
              in.id("nonce"),
              in.constant("outcome", SyncOutcome.values(), null),
              in.agents("arrived"),
              in.agents("missing"),
              in.optionalAgents("excused"),
              Duration.ofMillis(in.number("tookMillis")),
              in.optionalText("reason"),
              in.optionalText("actor"),
              CauseCodec.read(in),
              in.moment());
      case FieldWriter.HEAD -> {
        long version = in.number("version");
        if (version == OriginCodec.REVISED && in.find("op") instanceof String op) {
          yield new LaterFormat(op, in.moment());
        }
        if (version == PhaseCodec.WITH_GUESTS && in.find("op") instanceof String op) {
          yield PhaseCodec.read(in, op);
        }
        boolean trimmed = version == TRIMMED && in.find("began") != null;
        if (!trimmed && version != PhaseCodec.WITH_GUESTS) {
          FieldReader.requireKnownVersion(version);
        }
        yield new Head(
            in.count("epoch", 1),
            in.count("after", 0),
            in.countOrZero("completed"),
            in.optionalSpec("spec"),
            in.flag("declared"),
            in.optionalMoment(),
            trimmed ? Optional.of(in.time("began")) : Optional.empty(),
            PhaseCodec.readState(in));
      }
      default -> readRare(kind, in);
    };
  }

  /** Reads the other kinds. Java spends no time on compiling this as long as there are none. */
  private static SyncRecord readRare(String kind, FieldReader in) throws DamagedRecordException {
    return switch (kind) {
      case "declare" -> new Declare(in.id("op"), in.positive("generation"), in.spec(), in.moment());
      case "mismatch" ->
          new Mismatch(
              in.id("op"),
              in.positive("generation"),
              in.id("nonce"),
              in.agent("agent"),
              in.optionalId("session"),
              in.agents("expected"),
              Boolean.TRUE.equals(in.find("listed")),
              in.moment());
      case "withdraw" ->
          PhaseCodec.readNote(
              in,
              new Withdraw(
                  in.id("op"),
                  in.positive("generation"),
                  in.id("nonce"),
                  in.id("claim"),
                  in.agent("agent"),
                  withdrawalReason(in),
                  in.moment()));
      case "excuse" ->
          new Excuse(
              in.id("op"),
              in.positive("generation"),
              in.id("nonce"),
              in.agent("agent"),
              in.text("actor"),
              in.optionalText("reason"),
              in.moment());
      case "extend" ->
          new Extend(
              in.id("op"),
              in.positive("generation"),
              in.id("nonce"),
              in.text("deadline"),
              in.flag("overdue"),
              in.duration("byMillis"),
              in.text("actor"),
              in.optionalText("reason"),
              in.optionalFlag("renewal"),
              in.moment());
      case "timeout" ->
          new Timeout(
              in.id("op"),
              in.positive("generation"),
              in.id("nonce"),
              in.text("deadline"),
              CauseCodec.read(in),
              in.moment());
      case "lost" ->
          new Lost(
              in.id("op"),
              in.positive("generation"),
              in.id("nonce"),
              in.agents("agents"),
              in.text("reason"),
              CauseCodec.read(in),
              in.moment());
      case "abort" -> abort(in);
      case "force" ->
          new Force(
              in.id("op"),
              in.positive("generation"),
              in.id("nonce"),
              in.text("actor"),
              in.optionalText("reason"),
              in.optionalText("deadline"),
              CauseCodec.read(in),
              in.moment());
      case "removed" ->
          new Removed(
              in.id("op"),
              in.positive("generation"),
              in.id("nonce"),
              in.flag("rotated"),
              in.optionalFlag("seal"),
              in.moment());
      default -> GatherRecordCodec.read(kind, in);
    };
  }

  /**
   * Writes a record. Too long to be inlined, so it is compiled only once. The records of a meeting
   * avoid the switch in {@link #writeRare}, because a JVM takes several milliseconds to link it.
   */
  @SuppressWarnings("IfChainToSwitch")
  private static void write(FieldWriter out, SyncRecord record) {
    if (record instanceof Arrive it) {
      out.put("kind", "arrive").put("op", it.op()).put("generation", it.generation());
      out.put("agent", it.agent()).put("session", it.session());
      out.optionalSpec("view", it.view().spec()).put("like", it.view().like());
      if (it.timeout().isPresent()) {
        out.put("timeoutMillis", it.timeout().get().toMillis());
      }
      out.put("atLeast", it.atLeast());
      if (it.status() != ArrivalStatus.OK) {
        out.put("status", it.status().name());
      }
      SubclassCodec.write(out.put("payload", it.payload()), it.payload());
      out.putIfTrue("blocking", it.blocking());
      PhaseCodec.write(out, it.membership());
      CallerCodec.write(out, it.caller());
      out.at(it.at());
    } else if (record instanceof Ended it) {
      begin(out, "ended", it.op(), it.generation(), it.nonce());
      out.put("outcome", it.outcome().name()).put("arrived", it.arrived());
      out.put("missing", it.missing()).putIfAny("excused", it.excused());
      out.put("tookMillis", it.took().toMillis());
      out.put("reason", it.reason()).put("actor", it.actor());
      CauseCodec.write(out, it.cause()).at(it.at());
    } else if (record instanceof Head it) {
      out.head(versionOf(it), it.epoch(), it.after());
      it.trimmedFrom().ifPresent(began -> out.time("began", began));
      if (it.completed() > 0) {
        out.put("completed", it.completed());
      }
      out.optionalSpec("spec", it.spec()).putIfTrue("declared", it.declared());
      out.optionalAt(it.at());
      PhaseCodec.write(out, it.phase());
    } else if (record instanceof GatherRecord it) {
      GatherRecordCodec.write(out, it);
    } else {
      writeRare(out, record);
    }
  }

  private static long versionOf(Head head) {
    if (head.trimmedFrom().isPresent()) {
      return TRIMMED;
    }
    return head.phase().guestList().isEmpty() ? FieldWriter.VERSION : PhaseCodec.WITH_GUESTS;
  }

  /** An invalid value is skipped, and the withdrawal still counts. */
  private static Optional<WithdrawalReason> withdrawalReason(FieldReader in)
      throws DamagedRecordException {
    if (!(in.find("because") instanceof Map<?, ?> fields)) {
      return Optional.empty();
    }
    if ("failure".equals(fields.get("kind"))) {
      return CauseCodec.read(FieldReader.of(fields)).map(WithdrawalReason.Failure::new);
    }
    if ("gave-up".equals(fields.get("kind"))) {
      return gaveUp(FieldReader.of(fields));
    }
    if ("died".equals(fields.get("kind"))) {
      return Optional.of(WithdrawalReason.Death.WHILE_WAITING);
    }
    return "restart".equals(fields.get("kind"))
        ? Optional.of(WithdrawalReason.Death.BEFORE_RESTART)
        : Optional.empty();
  }

  private static Optional<WithdrawalReason> gaveUp(FieldReader in) {
    try {
      Severity severity = in.constant("severity", Severity.values(), null);
      Instant foundAt = Instant.parse(in.optionalText("foundAt").orElse(""));
      return CauseCodec.read(in).map(it -> new WithdrawalReason.GaveUp(it, severity, foundAt));
    } catch (DamagedRecordException | DateTimeParseException notUnderstood) {
      return Optional.empty();
    }
  }

  private static void writeRare(FieldWriter out, SyncRecord record) {
    switch (record) {
      case Declare it -> {
        out.put("kind", "declare").put("op", it.op()).put("generation", it.generation());
        out.spec(it.spec()).at(it.at());
      }
      case Replay it -> {
        out.put("kind", "arrive").put("op", it.op()).put("generation", it.generation());
        out.put("agent", it.agent()).put("session", it.session()).put("like", it.nonce());
        out.at(it.at()).putIfTrue("replay", true);
      }
      case Mismatch it -> {
        begin(out, "mismatch", it.op(), it.generation(), it.nonce());
        out.put("agent", it.agent()).put("session", it.session()).put("expected", it.expected());
        out.putIfTrue("listed", it.listed());
        out.at(it.at());
      }
      case Withdraw it -> {
        begin(out, "withdraw", it.op(), it.generation(), it.nonce());
        out.put("claim", it.claim()).put("agent", it.agent());
        it.because().ifPresent(reason -> write(out, reason));
        out.at(it.at());
      }
      case GuestNote it -> PhaseCodec.write(out, it);
      case Lineup it -> PhaseCodec.write(out, it);
      case Excuse it -> {
        begin(out, "excuse", it.op(), it.generation(), it.nonce());
        out.put("agent", it.agent())
            .put("actor", it.actor())
            .put("reason", it.reason())
            .at(it.at());
      }
      case Extend it -> {
        begin(out, "extend", it.op(), it.generation(), it.nonce());
        out.put("deadline", it.judged()).putIfTrue("overdue", it.overdue());
        out.put("byMillis", it.by().toMillis()).putIfTrue("renewal", it.renewal());
        out.put("actor", it.actor()).put("reason", it.reason()).at(it.at());
      }
      case Timeout it -> {
        begin(out, "timeout", it.op(), it.generation(), it.nonce());
        out.put("deadline", it.deadline());
        CauseCodec.write(out, it.cause()).at(it.at());
      }
      case Lost it -> {
        begin(out, "lost", it.op(), it.generation(), it.nonce());
        out.put("agents", it.agents()).put("reason", it.reason());
        CauseCodec.write(out, it.cause()).at(it.at());
      }
      case Abort it -> {
        begin(out, "abort", it.op(), it.generation(), it.nonce());
        out.put("actor", it.actor()).put("reason", it.reason()).putIfAny("claims", it.claims());
        CauseCodec.write(out, it.cause()).at(it.at());
      }
      case Dismiss it -> {
        begin(out, "abort", it.op(), it.generation(), it.nonce());
        out.put("actor", "resume").at(it.at()).put("dismissed", it.how().name());
      }
      case Force it -> {
        begin(out, "force", it.op(), it.generation(), it.nonce());
        out.put("actor", it.actor()).put("reason", it.reason()).put("deadline", it.deadline());
        CauseCodec.write(out, it.cause()).at(it.at());
      }
      case Removed it -> {
        begin(out, "removed", it.op(), it.generation(), it.nonce());
        out.put("rotated", it.rotated()).putIfTrue("seal", it.seal()).at(it.at());
      }
      case Arrive _, Ended _, Head _, GatherRecord _ -> write(out, record);
    }
  }

  private static void write(FieldWriter out, WithdrawalReason reason) {
    out.begin("because");
    switch (reason) {
      case WithdrawalReason.Death death ->
          out.put("kind", death == WithdrawalReason.Death.WHILE_WAITING ? "died" : "restart");
      case WithdrawalReason.Failure failure ->
          CauseCodec.write(out.put("kind", "failure"), Optional.of(failure.cause()));
      case WithdrawalReason.GaveUp known -> {
        out.put("kind", "gave-up").put("severity", known.severity().name());
        out.put("foundAt", known.foundAt().toString());
        CauseCodec.write(out, Optional.of(known.cause()));
      }
    }
    out.end();
  }

  private static ExpectedSpec view(FieldReader in) throws DamagedRecordException {
    ExpectedSpec view = new ExpectedSpec(in.optionalSpec("view"), in.optionalId("like"));
    if (view.spec().isPresent() == view.like().isPresent()) {
      throw new DamagedRecordException("must have exactly one of the fields \"view\" and \"like\"");
    }
    return view;
  }

  private static void begin(FieldWriter out, String kind, String op, long number, String nonce) {
    out.put("kind", kind).put("op", op).put("generation", number).put("nonce", nonce);
  }

  /** Converts the field {@code cause} of the records that end a generation. */
  static final class CauseCodec {

    private CauseCodec() {}

    static FieldWriter write(FieldWriter out, Optional<CauseFacts> known) {
      if (known.isEmpty()) {
        return out;
      }
      CauseFacts cause = known.get();
      out.begin("cause").put("kind", cause.kind().name()).put("agents", cause.agents());
      cause.facts().forEach((fact, value) -> out.put(name(fact), value));
      if (!cause.waits().isEmpty()) {
        out.put("waits", (Object) cause.waits().stream().map(CauseCodec::fields).toList());
      }
      return out.end();
    }

    private static Map<String, Object> fields(Wait wait) {
      return new TreeMap<>(
          Map.of("syncId", wait.syncId(), "arrived", wait.arrived(), "missing", wait.missing()));
    }

    /**
     * Reads the cause; none if it is not understood. Its record still counts, as it does for
     * processes that do not know the field.
     */
    static Optional<CauseFacts> read(FieldReader record) throws DamagedRecordException {
      if (!(record.find("cause") instanceof Map<?, ?> fields)) {
        return Optional.empty();
      }
      try {
        FieldReader in = FieldReader.of(fields);
        Map<Fact, String> facts = new HashMap<>();
        for (Fact fact : Fact.values()) {
          in.optionalText(name(fact)).ifPresent(value -> facts.put(fact, value));
        }
        List<Wait> waits = new ArrayList<>();
        for (Object each : fields.get("waits") instanceof List<?> list ? list : List.of()) {
          FieldReader wait = FieldReader.of(each instanceof Map<?, ?> object ? object : Map.of());
          waits.add(new Wait(wait.agent("syncId"), wait.agents("arrived"), wait.agents("missing")));
        }
        return Optional.of(
            new CauseFacts(
                in.constant("kind", CauseKind.values(), null), in.agents("agents"), facts, waits));
      } catch (DamagedRecordException notUnderstood) {
        return Optional.empty();
      }
    }

    private static String name(Fact fact) {
      return fact.name().toLowerCase(Locale.ROOT);
    }
  }

  private static SyncRecord abort(FieldReader in) throws DamagedRecordException {
    Abort abort =
        new Abort(
            in.id("op"),
            in.positive("generation"),
            in.id("nonce"),
            in.text("actor"),
            in.optionalText("reason"),
            in.ids("claims"),
            CauseCodec.read(in),
            in.moment());
    Dismissal how = in.lenientConstant("dismissed", Dismissal.values()).orElse(null);
    return how == null
        ? abort
        : new Dismiss(abort.op(), abort.generation(), abort.nonce(), how, abort.at());
  }
}
