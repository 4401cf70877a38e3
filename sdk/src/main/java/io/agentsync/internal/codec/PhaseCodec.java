package io.agentsync.internal.codec;

import io.agentsync.internal.syncpoint.Membership;
import io.agentsync.internal.syncpoint.PhaseState;
import io.agentsync.internal.syncpoint.PhaseState.Excused;
import io.agentsync.internal.syncpoint.PhaseState.FailedAttempts;
import io.agentsync.model.report.PhaseStatus.Takeover;
import java.util.ArrayList;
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
    if (!said.phases().isEmpty() || !said.team().isEmpty()) {
      out.begin("member").putIfAny("phases", said.phases()).putIfAny("team", said.team()).end();
    }
  }

  static Membership readMembership(FieldReader arrival) throws DamagedRecordException {
    if (!(arrival.find("member") instanceof Map<?, ?> fields)) {
      return Membership.NONE;
    }
    try {
      FieldReader in = FieldReader.of(fields);
      return new Membership(phases(in), in.optionalAgents("team"));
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
    out.end();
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
      return new PhaseState(
          phases(in),
          in.agents("members"),
          in.find("completedAt") == null
              ? Optional.empty()
              : Optional.of(in.timeWithClock("completedAt")),
          takeover == null
              ? Optional.empty()
              : Optional.of(new Takeover(takeover.agents("from"), takeover.positive("round"))),
          failed == null ? Optional.empty() : Optional.of(failedAttempts(failed)));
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

  private static List<String> phases(FieldReader in) throws DamagedRecordException {
    List<String> phases = in.textsInOrder("phases");
    if (FieldReader.toAgents("phases", phases).size() < phases.size()) {
      throw new DamagedRecordException("names a phase twice");
    }
    return phases;
  }
}
