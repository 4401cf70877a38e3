package io.agentsync.internal.codec;

import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentRecord.Deregister;
import io.agentsync.internal.registry.AgentRecord.Head;
import io.agentsync.internal.registry.AgentRecord.Heartbeat;
import io.agentsync.internal.registry.AgentRecord.Refused;
import io.agentsync.internal.registry.AgentRecord.Register;
import io.agentsync.internal.registry.AgentRecord.Removed;
import io.agentsync.internal.registry.AgentRecord.StatusChange;
import io.agentsync.internal.registry.AgentRecord.TeamBegins;
import io.agentsync.internal.registry.AgentRecord.Waited;
import io.agentsync.internal.registry.AgentStop;
import io.agentsync.internal.registry.Application;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.Registration.Need;
import io.agentsync.internal.registry.ReportedProgress;
import io.agentsync.internal.registry.SignsOfLife.CellHeartbeat;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Domain;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Moment;
import io.agentsync.model.Proposal;
import io.agentsync.model.report.TeamStanding;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts the records of an agent's journal, and the heartbeats in the cells of sessions, to JSON
 * and back. Each kind is read and written in the same order of fields.
 *
 * <p>This class is thread-safe.
 */
public final class AgentRecordCodec {

  private static final String APPLIES = "applies";
  private static final String NEW_TEAM = "newTeam";

  /** Shorter than in other journals: the head of the next journal repeats what records say. */
  private static final int LONGEST = 64 * 1024;

  private static final long MOST_SLOTS = 1_000_000;

  private AgentRecordCodec() {}

  /**
   * Returns a record as one JSON object in UTF-8, without a line feed.
   *
   * @throws InvalidRequestException if it is longer than 64 KiB
   */
  public static byte[] encode(AgentRecord record) {
    FieldWriter out = new FieldWriter();
    write(out, record);
    byte[] bytes = out.toBytes();
    if (tooLong(bytes, record)) {
      if (record instanceof StatusChange it && !it.detail().isEmpty()) {
        // The record repeats the agent's proposal, which may leave no room for the detail.
        return encode(it.failing(ErrorDetail.NONE, it.stopped()));
      }
      throw new InvalidRequestException(
          "The agent's registry record would be %d bytes long, but the limit is 64 KiB. Use fewer capabilities or less metadata."
              .formatted(bytes.length));
    }
    return bytes;
  }

  /**
   * Returns the record in those bytes.
   *
   * @throws DamagedRecordException if they are not a valid record, which all processes ignore
   * @throws UnknownFormatException if they begin a journal in another format
   */
  public static AgentRecord decode(byte[] bytes)
      throws DamagedRecordException, UnknownFormatException {
    PlainLineReader line = new PlainLineReader(bytes);
    try {
      AgentRecord record = read(line);
      if (line.isAtEnd() && !tooLong(bytes, record)) {
        return record;
      }
    } catch (DamagedRecordException | UnknownFormatException e) {
      // The line may still be valid JSON in a different layout, so try the general parser.
    }
    AgentRecord record = read(FieldReader.of(Json.read(bytes)));
    if (tooLong(bytes, record)) {
      throw new DamagedRecordException("is longer than 64 KiB");
    }
    return record;
  }

  private static boolean tooLong(byte[] bytes, AgentRecord record) {
    return bytes.length > LONGEST && !(record instanceof Head);
  }

  /**
   * Returns the content of a cell.
   *
   * @param longest the size of the cell in bytes; if the content is longer, it leaves out where the
   *     agent waits
   */
  public static byte[] encode(CellHeartbeat heartbeat, int longest) {
    byte[] bytes = cell(heartbeat, heartbeat.waitsAt());
    return bytes.length <= longest ? bytes : cell(heartbeat, Optional.empty());
  }

  /**
   * Returns the heartbeat in a cell. Returns nothing if the cell is empty, or was read while it was
   * written: then its end does not fit its beginning.
   *
   * @param domain the domain of the session's monotonic clock
   */
  public static Optional<CellHeartbeat> decode(byte[] cell, Optional<Domain> domain) {
    if (cell.length == 0) {
      return Optional.empty();
    }
    try {
      FieldReader in = FieldReader.of(Json.read(cell));
      long count = in.number("n");
      Optional<Domain> own =
          domain.map(
              in.optionalFlag(FieldWriter.SERVER_TIME)
                  ? Domain::withServerTime
                  : Domain::withLocalTime);
      Moment at = new Moment(Timestamps.parse(in.text("at")), own, in.number("mono"));
      CellHeartbeat heartbeat =
          new CellHeartbeat(count, in.agent("agent"), at, in.optionalText("waitsAt"));
      return in.number("end") == count ? Optional.of(heartbeat) : Optional.empty();
    } catch (DamagedRecordException halfWritten) {
      return Optional.empty();
    }
  }

  private static byte[] cell(CellHeartbeat heartbeat, Optional<String> waitsAt) {
    return new FieldWriter()
        .put("n", heartbeat.count())
        .put("agent", heartbeat.agent())
        .put("at", Timestamps.write(heartbeat.at().wall()))
        .putIfTrue(FieldWriter.SERVER_TIME, heartbeat.at().hasServerTime())
        .put("mono", heartbeat.at().nanos())
        .put("waitsAt", waitsAt)
        .put("end", heartbeat.count())
        .toBytes();
  }

  static AgentRecord read(FieldReader in) throws DamagedRecordException, UnknownFormatException {
    return switch (in.text("kind")) {
      case FieldWriter.HEAD -> head(in);
      case "register" ->
          new Register(
              in.id("op"),
              in.positive("number"),
              in.optionalId("replaces"),
              in.optionalId("session"),
              slot(in),
              process(in),
              profile(in),
              in.moment());
      case "status" ->
          new StatusChange(
              in.id("op"),
              in.id("registration"),
              in.constant("status", AgentStatus.values(), null),
              in.optionalText("action"),
              in.optionalText("needs"),
              proposal(in),
              in.moment(),
              expected(in),
              in.optionalFlag("processEnded"),
              ErrorDetailCodec.read(in),
              in.optionalFlag("stopped"),
              application(in, APPLIES),
              waited(in));
      case "beat" -> beat(in);
      case "deregister" ->
          new Deregister(in.id("op"), in.id("registration"), in.moment(), failure(in), stop(in));
      case "removed" ->
          new Removed(
              in.id("op"),
              in.optionalId("after"),
              in.flag("rotated"),
              in.optionalFlag("seal"),
              in.moment());
      default -> throw new DamagedRecordException("is of an unknown kind");
    };
  }

  /**
   * The records that every agent writes avoid the switch in {@link #writeRare}, because a JVM takes
   * several milliseconds to link it.
   */
  @SuppressWarnings("IfChainToSwitch")
  private static void write(FieldWriter out, AgentRecord record) {
    if (record instanceof Head head) {
      head(out, head);
    } else if (record instanceof Register it) {
      out.put("kind", "register").put("op", it.op()).put("number", it.number());
      out.put("replaces", it.replaces()).put("session", it.session());
      process(out.put("slot", it.slot()), it.process());
      profile(out, it.profile()).at(it.at());
    } else if (record instanceof StatusChange it) {
      out.put("kind", "status").put("op", it.op()).put("registration", it.registration());
      out.put("status", it.status().name()).put("action", it.action()).put("needs", it.needs());
      proposal(out, it.proposal());
      out.at(it.at()).put("expectedMillis", it.expected().map(Duration::toMillis));
      out.putIfTrue("processEnded", it.processEnded());
      ErrorDetailCodec.write(out, it.detail());
      out.putIfTrue("stopped", it.stopped());
      it.application().ifPresent(application -> application(out, APPLIES, application));
      waited(out, it.waited());
    } else if (record instanceof Heartbeat it) {
      beat(out, it.op(), it.registration(), it.at());

    } else if (record instanceof Deregister it) {
      out.put("kind", "deregister").put("op", it.op()).put("registration", it.registration());
      out.at(it.at());
      it.failure().ifPresent(failure -> failure(out, failure));
      it.stop()
          .ifPresent(stop ->
              out.put("stopped", true)
                  .putIfAny("teams", stop.teams())
                  .putIfTrue("exited", stop.exited()));
    } else {
      writeRare(out, record);
    }
  }

  private static void writeRare(FieldWriter out, AgentRecord record) {
    switch (record) {
      case Waited it -> waited(beat(out, it.op(), it.registration(), it.at()), it.length());
      case TeamBegins it ->
          application(beat(out, it.op(), it.registration(), it.at()), NEW_TEAM, it.team());
      case Refused it -> beat(out, it.op(), it.registration(), it.at()).put("refused", true);
      case Removed it -> {
        out.put("kind", "removed").put("op", it.op()).put("after", it.after());
        out.put("rotated", it.rotated()).putIfTrue("seal", it.seal()).at(it.at());
      }
      case Head _, Register _, StatusChange _, Heartbeat _, Deregister _ -> write(out, record);
    }
  }

  /** The notes are stored as heartbeats, which decide no outcome. */
  private static AgentRecord beat(FieldReader in) throws DamagedRecordException {
    String op = in.id("op");
    String registration = in.id("registration");
    Moment at = in.moment();
    Duration waited = waited(in);
    Application team = application(in, NEW_TEAM).orElse(null);
    if (team != null) {
      return new TeamBegins(op, registration, at, team);
    }
    if (in.optionalFlag("refused")) {
      return new Refused(op, registration, at);
    }
    return waited.isZero()
        ? new Heartbeat(op, registration, at)
        : new Waited(op, registration, at, waited);
  }

  private static FieldWriter beat(FieldWriter out, String op, String registration, Moment at) {
    return out.put("kind", "beat").put("op", op).put("registration", registration).at(at);
  }

  private static Duration waited(FieldReader in) throws DamagedRecordException {
    return positiveMillis(in, "waitedMillis").orElse(Duration.ZERO);
  }

  private static void waited(FieldWriter out, Duration time) {
    out.put("waitedMillis", Optional.of(time.toMillis()).filter(it -> it > 0));
  }

  private static Head head(FieldReader in) throws DamagedRecordException, UnknownFormatException {
    in.requireKnownVersion();
    long epoch = in.count("epoch", 1);
    long after = in.count("after", 0);
    FieldReader registration = in.findObject("registration");
    return new Head(
        epoch,
        after,
        registration == null ? Optional.empty() : Optional.of(registration(registration)),
        in.optionalMoment());
  }

  private static void head(FieldWriter out, Head it) {
    out.head(FieldWriter.VERSION, it.epoch(), it.after());
    if (it.registration().isPresent()) {
      registration(out.begin("registration"), it.registration().get());
      out.end();
    }
    out.optionalAt(it.at());
  }

  private static Registration registration(FieldReader in) throws DamagedRecordException {
    return new Registration(
        in.id("op"),
        in.positive("number"),
        in.optionalId("session"),
        slot(in),
        process(in),
        profile(in),
        in.moment("since"),
        in.constant("status", AgentStatus.values(), null),
        in.optionalText("action"),
        need(in),
        proposal(in),
        in.moment(),
        progress(in),
        ErrorDetailCodec.read(in),
        in.optionalFlag("stopped"));
  }

  private static void registration(FieldWriter out, Registration it) {
    out.put("op", it.op()).put("number", it.number());
    out.put("session", it.session()).put("slot", it.slot());
    process(out, it.process());
    profile(out, it.profile()).at("since", it.since());
    out.put("status", it.status().name()).put("action", it.action());
    if (it.need().isPresent()) {
      Need need = it.need().get();
      out.put("needs", need.what()).at("needsSince", need.since());
    }
    proposal(out, it.proposal());
    out.at(it.lastSeen());
    it.progress().ifPresent(progress -> progress(out, progress));
    ErrorDetailCodec.write(out, it.detail());
    out.putIfTrue("stopped", it.stopped());
  }

  /** An invalid value is skipped, and the record still sets the agent's status. */
  private static Optional<Duration> expected(FieldReader in) throws DamagedRecordException {
    return positiveMillis(in, "expectedMillis");
  }

  private static Optional<Duration> positiveMillis(FieldReader in, String name)
      throws DamagedRecordException {
    return in.find(name) instanceof Long millis && millis > 0 && millis <= FieldReader.MOST_MILLIS
        ? Optional.of(Duration.ofMillis(millis))
        : Optional.empty();
  }

  /** An invalid value is ignored, for the same reason as in {@link #expected}. */
  private static Optional<ReportedProgress> progress(FieldReader in) {
    try {
      FieldReader progress = in.findObject("progress");
      return progress == null
          ? Optional.empty()
          : Optional.of(
              new ReportedProgress(
                  progress.moment(),
                  progress.timeWithClock("actionSince"),
                  expected(progress),
                  progress.countOrZero("steps"),
                  progress.optionalMillis("longestStepMillis").orElse(Duration.ZERO),
                  application(progress, APPLIES),
                  waited(progress),
                  application(progress, NEW_TEAM)));
    } catch (DamagedRecordException e) {
      return Optional.empty();
    }
  }

  private static void progress(FieldWriter out, ReportedProgress it) {
    out.begin("progress").at(it.lastReport());
    out.timeWithClock("actionSince", it.lastAction());
    out.put("expectedMillis", it.expected().map(Duration::toMillis)).put("steps", it.steps());
    out.put("longestStepMillis", it.longestStep().toMillis());
    it.application().ifPresent(application -> application(out, APPLIES, application));
    waited(out, it.waited());
    it.newTeam().ifPresent(team -> application(out, NEW_TEAM, team));
    out.end();
  }

  /** An invalid value is ignored, for the same reason as in {@link #expected}. */
  private static Optional<Application> application(FieldReader record, String name)
      throws DamagedRecordException {
    if (!(record.find(name) instanceof Map<?, ?> fields)) {
      return Optional.empty();
    }
    try {
      FieldReader in = FieldReader.of(fields);
      List<String> phases = PhaseCodec.phases(in);
      TeamStanding standing =
          in.lenientConstant("standing", TeamStanding.values()).orElse(TeamStanding.NAMED);
      long round = in.countOrZero("round");
      return phases.isEmpty()
          ? Optional.empty()
          : in.optionalTimeout("timeoutMillis")
              .map(it -> new Application(phases, it, standing, round));
    } catch (DamagedRecordException e) {
      return Optional.empty();
    }
  }

  private static void application(FieldWriter out, String name, Application it) {
    out.begin(name).put("phases", it.phases());
    out.put("timeoutMillis", it.timeout().toMillis());
    if (it.standing() != TeamStanding.NAMED) {
      out.put("standing", it.standing().name()).put("round", it.round());
    }
    out.end();
  }

  /** An invalid value is ignored, for the same reason as in {@link #expected}. */
  private static Optional<AgentFailure> failure(FieldReader in) {
    try {
      FieldReader failure = in.findObject("failure");
      return failure == null
          ? Optional.empty()
          : Optional.of(
              new AgentFailure(
                  failure.text("error"),
                  failure.optionalText("run"),
                  failure.optionalText("passedOn"),
                  ErrorDetailCodec.read(failure),
                  failure.optionalFlag("command")));
    } catch (DamagedRecordException e) {
      return Optional.empty();
    }
  }

  private static void failure(FieldWriter out, AgentFailure it) {
    out.begin("failure").put("error", it.error()).put("run", it.run());
    out.put("passedOn", it.passedOn());
    ErrorDetailCodec.write(out, it.detail());
    out.putIfTrue("command", it.ofCommand()).end();
  }

  /** An invalid value is ignored, for the same reason as in {@link #expected}. */
  private static Optional<AgentStop> stop(FieldReader in) throws DamagedRecordException {
    if (!in.optionalFlag("stopped")) {
      return Optional.empty();
    }
    List<?> teams = in.find("teams") instanceof List<?> list ? list : List.of();
    return Optional.of(
        new AgentStop(
            teams.stream().filter(String.class::isInstance).map(String.class::cast).toList(),
            in.optionalFlag("exited")));
  }

  private static Optional<AgentProcess> process(FieldReader in) throws DamagedRecordException {
    FieldReader process = in.findObject("process");
    if (process == null) {
      return Optional.empty();
    }
    boolean first = process.optionalFlag("execFirst");
    return Optional.of(
        new AgentProcess(
            process.positive("pid"),
            process.number("started"),
            new Domain(process.id("boot"), process.optionalId("timens")),
            process.id("pidns"),
            process.id("host"),
            process.flag("starter"),
            process.optionalFlag("ended"),
            process.optionalId("execSession").map(it -> new AgentProcess.Exec(it, first))));
  }

  private static void process(FieldWriter out, Optional<AgentProcess> process) {
    if (process.isPresent()) {
      AgentProcess it = process.get();
      out.begin("process").put("pid", it.pid()).put("started", it.started());
      out.put("boot", it.domain().boot()).put("timens", it.domain().timeNamespace());
      out.put("pidns", it.pidNamespace()).put("host", it.host());
      it.exec()
          .ifPresent(
              exec -> out.put("execSession", exec.session()).putIfTrue("execFirst", exec.first()));
      out.putIfTrue("starter", it.starter()).putIfTrue("ended", it.ended()).end();
    }
  }

  private static Optional<Need> need(FieldReader in) throws DamagedRecordException {
    Optional<String> what = in.optionalText("needs");
    if (what.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(new Need(what.get(), in.moment("needsSince")));
  }

  private static Optional<Proposal> proposal(FieldReader in) throws DamagedRecordException {
    FieldReader proposal = in.findObject("proposal");
    if (proposal == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new Proposal(
              proposal.text("syncId"),
              proposal.optionalText("run"),
              proposal.positive("generation"),
              proposal.text("without"),
              proposal.text("reason")));
    } catch (InvalidRequestException e) {
      throw new DamagedRecordException("has an invalid proposal: " + e.getMessage());
    }
  }

  private static void proposal(FieldWriter out, Optional<Proposal> proposal) {
    if (proposal.isPresent()) {
      Proposal it = proposal.get();
      out.begin("proposal").put("syncId", it.syncId()).put("run", it.run());
      out.put("generation", it.generation()).put("without", it.without());
      out.put("reason", it.reason()).end();
    }
  }

  private static Profile profile(FieldReader in) throws DamagedRecordException {
    try {
      Optional<Assignment> assignment = assignment(in);
      return new Profile(
          in.optionalText("role").orElse(""),
          in.texts("capabilities"),
          in.textsByName("metadata"),
          assignment);
    } catch (InvalidRequestException e) {
      throw new DamagedRecordException("has a blank capability or metadata key");
    }
  }

  private static Optional<Assignment> assignment(FieldReader in) throws DamagedRecordException {
    FieldReader work = in.findObject("assignment");
    return work == null
        ? Optional.empty()
        : Optional.of(
            new Assignment(
                work.optionalText("run"),
                work.optionalText("gather"),
                work.optionalFlag("together"),
                work.optionalText("directory")));
  }

  private static FieldWriter profile(FieldWriter out, Profile it) {
    if (it.assignment().isPresent()) {
      Assignment work = it.assignment().get();
      out.begin("assignment").put("run", work.run()).put("gather", work.gather());
      out.putIfTrue("together", work.together()).put("directory", work.directory()).end();
    }
    return out.put("role", it.role())
        .put("capabilities", it.capabilities())
        .put("metadata", it.metadata());
  }

  private static Optional<Integer> slot(FieldReader in) throws DamagedRecordException {
    Optional<Integer> slot = in.optionalCount("slot");
    if (slot.isPresent() && slot.get() > MOST_SLOTS) {
      throw new DamagedRecordException("has a \"slot\" that is out of range: " + slot.get());
    }
    return slot;
  }
}
