package io.agentsync.cli.diagnosis;

import io.agentsync.cli.diagnosis.Situation.Form;
import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Leads one situation to its end and beyond, and compares each form with its label. */
final class SituationJudge {

  private final Situation situation;
  private final SituationMaker maker;
  private final Map<Form, String> faults = new EnumMap<>(Form.class);

  SituationJudge(Situation situation, SituationMaker maker) {
    this.situation = situation;
    this.maker = maker;
  }

  /** Returns the first fault of each form that has one. */
  Map<Form, String> faults() throws Exception {
    maker.make(situation.steps());
    diagnose(Form.LASTING);
    // A warning about an earlier job is for the calls that come after it.
    int firstCall = situation.kind().equals("RUN_USED_AGAIN") ? maker.calls().size() : 0;
    end();
    Map<String, JsonNode> ended = diagnose(Form.ENDED);
    judgeCalls(firstCall, ended);
    maker.killAll();
    maker.make(List.of("later 1h"));
    Map<String, JsonNode> later = diagnose(Form.LATER);
    require(Form.LATER, later.equals(ended), ended + " has become " + later);
    return faults;
  }

  private void end() throws Exception {
    maker.watch();
    maker.listen();
    maker.make(situation.after("then"));
    while (situation.broken() && !maker.waits().isEmpty()) {
      maker.expire();
    }
    maker.complete();
  }

  /** Judges the store and each sync point, and returns the first cause of each generation. */
  private Map<String, JsonNode> diagnose(Form form) {
    Map<String, JsonNode> causes = new HashMap<>();
    if (!situation.broken()) {
      requireQuiet(form, "diagnose");
      requireQuiet(Form.JSON, "diagnose", "--json");
      if (form != Form.LATER) {
        // It rightly reports the agents that were killed.
        requireQuiet(form, "stats", "--check", "-q");
      }
    } else if (situation.has(form)) {
      if (form == Form.LASTING || situation.after("aside").isEmpty()) {
        firstCause(form, "diagnose");
      }
      for (SyncStatus point : maker.points()) {
        if (situation.concerns(point.syncId()) && point.state() != SyncState.COMPLETED) {
          causes.put(key(point), firstCause(form, maker.inRun(point, "diagnose", point.syncId())));
        }
      }
    }
    return causes;
  }

  private void requireQuiet(Form form, String... command) {
    Tool.Ran ran = maker.tool().run(command);
    require(
        form,
        ran.code() == 0 && !ran.out().matches("(?s).*\"severity\": ?\"[WE].*"),
        ran.out() + ran.err());
  }

  private JsonNode firstCause(Form form, String... command) {
    JsonNode json = maker.tool().run(Tool.plus(command, "--json")).json();
    JsonNode cause = json.path("causes").path(0);
    if (cause instanceof ObjectNode fields) {
      // The agents' activities are current, so they may change after the wait has ended.
      fields.remove("activities");
    }
    String text = maker.tool().run(command).out();
    String headline = text.lines().filter(line -> line.matches("[✗·!◐] .*")).findFirst().orElse("");
    require(
        form,
        situation.isCausedBy(cause)
            && headline.contains(message(cause))
            && text.contains(evidence(cause))
            && text.contains(advice(cause)),
        text);
    require(Form.JSON, situation.isCausedBy(cause), form + ": " + message(cause));
    if (command.length > 1) {
      JsonNode issues = json.get("issues");
      JsonNode steps = json.get("recommendations");
      require(
          Form.JSON, issues.path(0).asString("").startsWith(message(cause)), form + ": " + issues);
      require(Form.JSON, steps.path(0).asString("").startsWith(advice(cause)), form + ": " + steps);
    }
    return cause;
  }

  /** Judges the calls of the newest generations: earlier ones only lead to the situation. */
  private void judgeCalls(int first, Map<String, JsonNode> ended) throws Exception {
    Map<String, SyncStatus> newest =
        maker.points().stream().collect(Collectors.toMap(SituationJudge::key, point -> point));
    boolean judged = false;
    for (SituationMaker.Call call : maker.calls().subList(first, maker.calls().size())) {
      Tool.Ran ran = call.await();
      if (ran.out().isEmpty()) {
        require(Form.OWN, ran.code() == 128 + 9, ran.err());
        continue;
      }
      JsonNode result = ran.json();
      String key =
          key(
              result.get("run").asString(""),
              result.get("syncId").asString(),
              result.get("generation").asLong());
      SyncStatus point = newest.get(key);
      if (!situation.broken()) {
        require(Form.OWN, ran.code() == 0 ? ran.err().isEmpty() : point == null, ran.err());
        boolean waited = result.get("agent").isNull() || !result.get("late").asBoolean();
        require(Form.OWN, waited, "the call got an old outcome, and proves nothing");
      } else if (point != null && situation.concerns(point.syncId())) {
        judged = true;
        JsonNode cause = result.get("cause");
        require(Form.OWN, situation.isCausedBy(cause) && tells(ran.err(), cause), ran.err());
        if (ended.containsKey(key) && !result.get("outcome").asString().equals("MISMATCH")) {
          String exception =
              new SyncFailedException(maker.outcome(point).orElseThrow()).getMessage();
          require(Form.OWN, tells(exception, cause), exception);
          require(
              Form.ENDED,
              tells(sentences(ended.get(key)), cause),
              ran.err() + " has become " + ended.get(key));
        }
      }
    }
    require(Form.OWN, judged || !situation.broken(), "no call has waited");
  }

  private static boolean tells(String text, JsonNode cause) {
    return !advice(cause).isEmpty()
        && Stream.of(message(cause), evidence(cause), advice(cause)).allMatch(text::contains);
  }

  private static String sentences(JsonNode cause) {
    return String.join("\n", message(cause), evidence(cause), advice(cause));
  }

  private static String message(JsonNode cause) {
    return cause.path("message").asString("no cause");
  }

  private static String evidence(JsonNode cause) {
    return cause.path("evidence").asString("");
  }

  /** Omits the store, which each reader describes in its own way. */
  private static String advice(JsonNode cause) {
    String advice = cause.path("remedies").path(0).path("advice").asString("");
    return advice.replaceFirst(" This store is .*", "");
  }

  private static String key(SyncStatus point) {
    return key(point.run().orElse(""), point.syncId(), point.generation());
  }

  private static String key(String run, String syncId, long generation) {
    return run + "/" + syncId + "#" + generation;
  }

  private void require(Form form, boolean right, String found) {
    if (!right && situation.has(form)) {
      faults.putIfAbsent(form, found.replaceAll("\\s+", " "));
    }
  }
}
