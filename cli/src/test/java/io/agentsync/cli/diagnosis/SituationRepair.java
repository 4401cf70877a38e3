package io.agentsync.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.PastedCommand;
import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.Remedy;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Explanation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Follows the advice in one broken situation, and checks that the agents can then finish. */
final class SituationRepair {

  private static final Pattern RESUME = Pattern.compile("\"(kill -CONT \\d+)\"");

  private final Situation situation;
  private final SituationMaker maker;
  private final Tool shell;

  /** The agents that the others were told to continue without. */
  private final Set<String> absent = new HashSet<>();

  /**
   * Takes a situation that has been made.
   *
   * @param shell the tool as the reader of the advice has it, with another default store
   */
  SituationRepair(Situation situation, SituationMaker maker, Tool shell) {
    this.situation = situation;
    this.maker = maker;
    this.shell = shell.by(maker::now);
  }

  /** Returns the indexes of the ways out that have to work. */
  List<Integer> waysToTry() {
    List<JsonNode> causes = causes();
    List<List<Remedy>> ways = causes.isEmpty() ? List.of() : ways(causes.get(0));
    if (!situation.after("never").isEmpty()) {
      // The other ways wait for an agent that does not come.
      return List.of(
          situation.after("way").stream().map(Integer::parseInt).findFirst().orElse(1) - 1);
    }
    List<Integer> numbers = new ArrayList<>();
    for (int i = 0; i < ways.size(); i++) {
      Remedy first = ways.get(i).get(0);
      if (!first.command().isEmpty()
          || RESUME.matcher(first.advice()).find()
          || (i == 0 && !situation.after("fix").isEmpty())) {
        numbers.add(i);
      }
    }
    return numbers;
  }

  /** Takes one way out of the first cause, and of all other causes of its kind and state. */
  void follow(int way) throws Exception {
    List<JsonNode> causes = causes();
    JsonNode first = causes.get(0);
    List<SyncStatus> before = maker.points();
    String printed = maker.tool().run("diagnose", "--all").out();
    requireSameAdviceEverywhere(first);
    for (JsonNode cause : causes) {
      if (cause.get("kind").equals(first.get("kind"))
          && cause.get("over").equals(first.get("over"))) {
        assertThat(ways(cause)).as("the ways out in %s", printed).hasSizeGreaterThan(way);
        for (Remedy step : ways(cause).get(way)) {
          take(step, cause, printed);
        }
      }
    }
    if (way == 0) {
      maker.make(situation.after("fix"));
    }
    if (first.get("over").asBoolean()) {
      retry(before);
    }
    finish(first, before);
  }

  /** Follows the advice for the waits that have failed, and lets their teams try again. */
  void followAfterFailure() throws Exception {
    List<SyncStatus> before = maker.points();
    String printed = maker.tool().run("diagnose", "--all").out();
    for (JsonNode cause : causes()) {
      for (List<Remedy> way : ways(cause)) {
        if (!way.get(0).command().isEmpty()) {
          take(way.get(0), cause, printed);
        }
      }
    }
    assertThat(causes()).noneMatch(cause -> cause.get("over").asBoolean());
    retry(before);
    assertThat(maker.points()).allMatch(point -> point.state() == SyncState.COMPLETED);
  }

  /** Groups the remedies of a cause: one way out may take a command at each of several places. */
  private static List<List<Remedy>> ways(JsonNode cause) {
    List<List<Remedy>> ways = new ArrayList<>();
    for (JsonNode json : cause.get("remedies")) {
      Remedy remedy = new Remedy(json.get("advice").asString(), texts(json.get("command")));
      if (!remedy.advice().matches("Do the same at .*")) {
        ways.add(new ArrayList<>());
      }
      ways.get(ways.size() - 1).add(remedy);
    }
    return ways;
  }

  private void take(Remedy step, JsonNode cause, String printed) throws Exception {
    Matcher resume = RESUME.matcher(step.advice());
    if (resume.find()) {
      assertThat(printed).contains(resume.group());
      PastedCommand.shell(resume.group(1));
      return;
    }
    if (step.command().isEmpty()) {
      return;
    }
    assertThat(printed.lines().map(String::strip)).contains(step.line());
    Tool.Ran ran = PastedCommand.run(step.line(), shell);
    if (step.command().contains("doctor")) {
      assertThat(ran.out()).contains(cause.get("lookFirstAt").asString() + ".jsonl");
      return;
    }
    assertThat(ran.code()).as("%s: %s", step.line(), ran).isZero();
    boolean without = step.command().contains("excuse") || step.command().contains("force");
    // An agent in a cycle is left out of one wait, and still comes to the others.
    if (without && !Set.of("DEADLOCK", "MISSPELT_SYNC_POINT").contains(situation.kind())) {
      absent.addAll(texts(cause.get("agents")));
    }
  }

  /** Checks that people get the same advice from {@code diagnose} as everywhere else. */
  private void requireSameAdviceEverywhere(JsonNode cause) throws Exception {
    List<String> commands =
        ways(cause).stream()
            .flatMap(List::stream)
            .map(Remedy::line)
            .filter(line -> !line.isEmpty())
            .toList();
    if (!cause.get("severity").asString().equals("INFO")) {
      String told = "";
      // An agent that has only just stopped may be restarting, and is not mailed yet.
      Duration grace =
          situation.kind().equals("LEFT") ? Explanation.TIME_TO_RESTART : Duration.ZERO;
      for (String line : maker.mail(grace)) {
        told += line.startsWith("What to do: ") ? PastedCommand.run(line, shell).out() : "";
      }
      assertThat(commands).as("what the mail leads to: %s", told).allMatch(told::contains);
    }
    if (situation.kind().equals("DIFFERENT_SETS")) {
      assertThat(maker.refusals())
          .as("the output of the refused calls")
          .isNotEmpty()
          .allSatisfy(error -> assertThat(error.strip()).endsWith(commands.get(0)));
    }
    String offer = maker.tool().onTerminal().answering("n", "diagnose", "--fix").err();
    if (offer.startsWith(cause.get("message").asString())) {
      // Only a person can correct a name, so --fix leaves out the abort that prepares that.
      String first =
          commands.stream()
              .filter(
                  line -> !situation.kind().equals("MISSPELT_AGENT") || !line.contains(" abort "))
              .findFirst()
              .orElseThrow();
      assertThat(offer).as("--fix").contains(first);
    }
  }

  /** Lets the whole team of each failed sync point call again. */
  private void retry(List<SyncStatus> points) {
    for (SyncStatus point : points) {
      if (point.state() == SyncState.ERROR) {
        for (String agent : point.required()) {
          String team = String.join(",", point.required());
          maker.arrive(point, agent, point.generation(), "--with", team);
        }
      }
    }
  }

  /** Lets each agent that is free arrive where it is missing, until none is left. */
  private void finish(JsonNode cause, List<SyncStatus> before) throws Exception {
    if (absent.isEmpty()) {
      assertThat(causes()).noneMatch(each -> each.get("kind").asString().equals("STOPPED"));
    }
    boolean arrived = true;
    while (arrived) {
      arrived = arriveOnce();
    }
    assertThat(maker.waits()).as("sync points where agents are still stuck").isEmpty();
    for (SyncStatus point : maker.points()) {
      boolean calledBack =
          situation.kind().equals("MISSPELT_SYNC_POINT")
              && List.of(cause.get("message").asString().split("[ ,]")).contains(point.syncId());
      if (!calledBack && !(point.state() == SyncState.ERROR && before.contains(point))) {
        assertThat(point.outcome().filter(SyncOutcome::success)).as("%s", point).isPresent();
      }
    }
    for (SyncStatus point : before) {
      if (point.open()) {
        // A later generation may have completed although this one failed.
        assertThat(maker.outcome(point).orElseThrow().outcome())
            .as("%s", point)
            .isNotIn(SyncOutcome.TIMED_OUT, SyncOutcome.AGENT_LOST);
      }
    }
    for (SituationMaker.Call call : maker.calls()) {
      call.await();
    }
  }

  private boolean arriveOnce() {
    List<SyncStatus> waits = maker.waits();
    for (SyncStatus point : waits) {
      Optional<String> free =
          point.missing().stream()
              .filter(agent -> !absent.contains(agent))
              .filter(agent -> !situation.after("never").contains(agent + " " + point.syncId()))
              .filter(agent -> waits.stream().noneMatch(other -> waitsAt(agent, other, point)))
              .findFirst();
      if (free.isPresent()) {
        maker.arrive(point, free.get(), point.generation() - 1);
        return true;
      }
    }
    return false;
  }

  private static boolean waitsAt(String agent, SyncStatus other, SyncStatus missed) {
    return other.run().equals(missed.run()) && other.arrived().contains(agent);
  }

  private List<JsonNode> causes() {
    return maker.tool().run("diagnose", "--json").json().get("causes").valueStream().toList();
  }

  private static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asString).toList();
  }
}
