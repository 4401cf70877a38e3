package io.agentsync.internal.codec;

import io.agentsync.internal.syncpoint.GuestList;
import io.agentsync.internal.syncpoint.Membership;
import io.agentsync.internal.syncpoint.PhaseState;
import io.agentsync.internal.syncpoint.PhaseState.Excused;
import io.agentsync.internal.syncpoint.PhaseState.FailedAttempts;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.GuestNote;
import io.agentsync.internal.syncpoint.SyncRecord.GuestNote.Intent;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.model.report.PhaseStatus.Takeover;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts the fields that describe a team (SP-23). A value that is not understood is ignored, so
 * that its record counts just as it does for versions that skip these fields.
 */
final class PhaseCodec {

  private PhaseCodec() {}

  static void write(FieldWriter out, Membership said) {
    if (said.isEmpty()) {
      return;
    }
    out.begin("member").putIfAny("phases", said.phases()).putIfAny("team", said.team());
    out.putIfAny("guests", said.guests());
    out.put("timeoutMillis", said.timeout().map(Duration::toMillis));
    out.putIfTrue("leaves", said.leaves());
    said.admits().ifPresent(applicants -> out.put("admits", applicants));
    out.end();
  }

  static Membership readMembership(FieldReader arrival) throws DamagedRecordException {
    if (!(arrival.find("member") instanceof Map<?, ?> fields)) {
      return Membership.NONE;
    }
    try {
      FieldReader in = FieldReader.of(fields);
      return new Membership(
          phases(in),
          in.optionalAgents("team"),
          in.optionalAgents("guests"),
          in.optionalTimeout("timeoutMillis"),
          in.optionalFlag("leaves"),
          in.find("admits") == null ? Optional.empty() : Optional.of(in.agents("admits")));
    } catch (DamagedRecordException notUnderstood) {
      return Membership.NONE;
    }
  }

  static void write(FieldWriter out, PhaseState state) {
    if (!state.isPhase()) {
      return;
    }
    out.begin("phase").put("phases", state.phases()).put("members", state.members());
    state.completedAt().ifPresent(at -> out.timeWithClock("completedAt", at));
    state
        .takeover()
        .ifPresent(
            it -> out.begin("takeover").put("from", it.from()).put("round", it.round()).end());
    state.failed().ifPresent(it -> write(out, it));
    if (!state.guestList().isEmpty()) {
      write(out, state.guestList());
    }
    out.end();
  }

  private static void write(FieldWriter out, GuestList guestList) {
    out.begin("guestList")
        .putIfAny("guests", guestList.guests())
        .putIfAny("former", guestList.former());
    out.put("timeoutMillis", guestList.timeout().map(Duration::toMillis));
    out.putObjects(
        "applicants",
        List.copyOf(guestList.applicants().entrySet()),
        (each, it) -> each.put("agent", it.getKey()).put("rounds", (long) it.getValue()));
    out.putIfAny("tooOld", guestList.tooOld()).end();
  }

  private static GuestList guestList(FieldReader in) throws DamagedRecordException {
    Map<String, Integer> applicants = new LinkedHashMap<>();
    for (FieldReader it : in.objects("applicants")) {
      applicants.put(it.agent("agent"), it.optionalCount("rounds").orElse(0));
    }
    return new GuestList(
        in.optionalAgents("guests"),
        in.optionalAgents("former"),
        in.optionalTimeout("timeoutMillis"),
        applicants,
        in.optionalAgents("tooOld"));
  }

  /** Adds the field that tells a note from the withdrawal that it is stored as. */
  static void write(FieldWriter out, GuestNote note) {
    out.begin("guest").put("intent", note.intent().name()).put("round", note.round()).end();
  }

  /** Returns the note that a withdrawal stands for, or else that withdrawal. */
  static SyncRecord readNote(FieldReader record, Withdraw stored) throws DamagedRecordException {
    if (!(record.find("guest") instanceof Map<?, ?> fields)
        || !stored.claim().equals(stored.op())) {
      return stored;
    }
    try {
      FieldReader in = FieldReader.of(fields);
      return new GuestNote(
          stored.op(),
          stored.generation(),
          stored.agent(),
          in.constant("intent", Intent.values(), null),
          in.countOrZero("round"),
          stored.at());
    } catch (DamagedRecordException notUnderstood) {
      return stored;
    }
  }

  private static void write(FieldWriter out, FailedAttempts failed) {
    out.begin("failed").put("first", failed.first()).at("since", failed.since());
    out.time("until", failed.until()).putIfTrue("timedOut", failed.timedOut());
    out.putObjects(
        "excused",
        failed.excused(),
        (each, it) ->
            each.put("agent", it.agent()).put("actor", it.actor()).put("reason", it.reason()));
    out.end();
  }

  static PhaseState readState(FieldReader head) throws DamagedRecordException {
    if (!(head.find("phase") instanceof Map<?, ?> fields)) {
      return PhaseState.NONE;
    }
    try {
      FieldReader in = FieldReader.of(fields);
      FieldReader takeover = in.findObject("takeover");
      FieldReader failed = in.findObject("failed");
      FieldReader guestList = in.findObject("guestList");
      return new PhaseState(
          phases(in),
          in.agents("members"),
          in.find("completedAt") == null
              ? Optional.empty()
              : Optional.of(in.timeWithClock("completedAt")),
          takeover == null
              ? Optional.empty()
              : Optional.of(new Takeover(takeover.agents("from"), takeover.positive("round"))),
          failed == null ? Optional.empty() : Optional.of(failedAttempts(failed)),
          guestList == null ? GuestList.NONE : guestList(guestList));
    } catch (DamagedRecordException notUnderstood) {
      return PhaseState.NONE;
    }
  }

  private static FailedAttempts failedAttempts(FieldReader in) throws DamagedRecordException {
    List<Excused> excused = new ArrayList<>();
    for (FieldReader it : in.objects("excused")) {
      excused.add(new Excused(it.agent("agent"), it.text("actor"), it.optionalText("reason")));
    }
    return new FailedAttempts(
        in.positive("first"), in.moment("since"), in.time("until"), in.flag("timedOut"), excused);
  }

  static List<String> phases(FieldReader in) throws DamagedRecordException {
    List<String> phases = in.textsInOrder("phases");
    if (FieldReader.toAgents("phases", phases).size() < phases.size()) {
      throw new DamagedRecordException("names a phase twice");
    }
    return phases;
  }
}
