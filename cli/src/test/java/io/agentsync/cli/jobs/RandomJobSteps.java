package io.agentsync.cli.jobs;

import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Chooses the next step of a {@link JobScript} among those that are possible. */
final class RandomJobSteps {

  static final List<Scope> JOBS = List.of(Scope.ofJob("first"), Scope.ofJob("second"));
  static final Scope RUN = Scope.ofRun(Optional.of("third"));
  static final String PLAIN_CLEANUP = "cleanup";

  private static final List<String> WORKERS = List.of("solar", "wind");

  private final JobScript script;
  private final Random random;
  private final Scope other;

  /** All leads of a gather have to agree on its plan. */
  private final String plan;

  RandomJobSteps(JobScript script, Random random) {
    this.script = script;
    this.random = random;
    this.other = random.nextBoolean() ? JOBS.get(1) : RUN;
    this.plan = "facts solar,wind" + any("", " min 1");
  }

  Scope nextScope() {
    return random.nextInt(4) == 0 ? other : JOBS.get(0);
  }

  String next(Scope scope) {
    List<String> steps = new ArrayList<>();
    addStepsOfLead(scope, steps);
    WORKERS.forEach(worker -> addStepsOfWorker(scope, worker, steps));
    add(steps, 2, "poll " + plan + " within 10m");
    add(steps, 1, "excuse facts " + any("solar", "wind"));
    add(
        steps,
        1,
        "arrive draft --agent critic --with boss --timeout 10m" + any("", "", " --status failed"));
    add(steps, 2, "kill");
    add(steps, 3, "later " + any("20s", "1h", "8d"));
    add(steps, 2, PLAIN_CLEANUP);
    add(
        steps,
        2,
        any(
            "cleanup --state completed,error",
            "cleanup --stale-agents=1s",
            "cleanup --uncollected-older-than 1s",
            "cleanup --older-than=7d --state=completed,error --stale-agents --uncollected-older-than=7d"));
    if (scope.isJob()) {
      add(steps, 3, any("reopen", "reopen", "reopen facts"));
      add(steps, 2, "redo facts" + any("", " solar"));
      add(steps, random.nextInt(2), "cancel");
    }
    return steps.get(random.nextInt(steps.size()));
  }

  /** Returns the steps in which the workers deliver, and a lead collects their results. */
  List<String> toTheEnd() {
    return List.of(
        "shutdown",
        "deliver facts --agent solar",
        "deliver facts --agent wind" + any("", " --fail oops"),
        "poll " + plan + " within 10m");
  }

  private void addStepsOfLead(Scope scope, List<String> steps) {
    if (!script.isRunning(scope, "boss")) {
      add(steps, 10, any("block", "subclass", "exec", "unregistered") + " boss");
      add(steps, scope.isJob() ? 10 : 0, any("java", "shell") + " boss");
      return;
    }
    add(steps, 6, "boss " + any("returns", "throws", "stops", "catches"));
    if (!script.isWaiting(scope, "boss")) {
      add(steps, 12, "boss gathers " + plan + any("", " within 10m"));
      add(steps, 2, "boss meets draft %s,critic".formatted(script.nameOf(scope, "boss")));
    }
  }

  private void addStepsOfWorker(Scope scope, String worker, List<String> steps) {
    if (script.isRunning(scope, worker)) {
      add(
          steps,
          8,
          worker + " " + any("returns", "returns", "returns", "throws", "throws", "stops"));
    } else {
      add(steps, 4, "%s %s for facts".formatted(any("block", "subclass", "exec"), worker));
    }
    add(steps, 3, "deliver facts --agent " + worker + any("", "", " --fail oops"));
  }

  private static void add(List<String> steps, int weight, String step) {
    steps.addAll(Collections.nCopies(weight, step));
  }

  private String any(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
