package io.agentsync.internal.evidence;

import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.CauseKind;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.Severity;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Advice;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.ExplanationBuilder;
import io.agentsync.model.report.FanOutStage;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import io.agentsync.model.text.WorkerLabels;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Words the death of a process at a step or a fan-out as one event. */
record ProgramDeath(WaitStatus point, AgentFacts agents) {

  private static final int MOST_NAMED = 3;

  /** Each worker's history is a journal to read, and so many suspects would help no one. */
  private static final int MOST_COMPARED = 100;

  /**
   * How often the program has died at this stage.
   *
   * @param suspects the workers that were running every time; empty if they were not compared
   */
  private record Deaths(int inARow, Optional<List<String>> suspects) {

    /** Deaths without a common worker are interruptions of a batch that is advancing. */
    boolean mayRecur() {
      return inARow > 1 && suspects.filter(List::isEmpty).isEmpty();
    }
  }

  /** Returns nothing unless the stage is open, and all of its leads have died. */
  Optional<Explanation> explain(Gather gather) {
    FanOutStage stage = point.stage().orElse(null);
    if (stage == null
        || !gather.open()
        || point.calledOff()
        || gather.waiting().isEmpty()
        || !agents.died(gather).containsAll(gather.waiting())) {
      return Optional.empty();
    }
    Set<String> running = new TreeSet<>(gather.missing());
    running.removeAll(stage.queued());
    Optional<AgentInfo> process =
        Stream.concat(Stream.of(stage.lead()), running.stream().limit(1))
            .flatMap(it -> agents.agent(it).stream())
            .findFirst();
    Instant lastSeen =
        Stream.concat(
                process.map(AgentInfo::lastSeen).stream(), Stream.of(gather.changedAt().wall()))
            .max(Comparator.naturalOrder())
            .orElseThrow();
    Set<String> dead = new TreeSet<>(gather.missing());
    dead.addAll(gather.waiting());
    Deaths deaths = deaths(stage, running);
    Text message =
        Text.of(
            "its program died during ",
            stage.id(),
            process.flatMap(AgentInfo::process).map(" (%s)"::formatted).orElse(""));
    return Optional.of(
        new ExplanationBuilder(CauseKind.DIED_WAITING, Severity.ERROR, point.scope(), stage.id())
            .agents(dead)
            .since(Optional.of(lastSeen))
            .message(message)
            .evidence(Text.of(progress(stage, gather, running), repeats(stage, deaths)))
            .advice(List.of(advice(stage, gather, deaths)))
            .key("program " + message)
            .build());
  }

  private Deaths deaths(FanOutStage stage, Set<String> running) {
    if (stage.workers().size() == 1) {
      // The tool registers no lead for a step.
      String only = stage.workers().iterator().next();
      return new Deaths(agents.biography(only).deathsInARow(), Optional.of(List.copyOf(running)));
    }
    int inARow = agents.biography(stage.lead()).deathsInARow();
    if (inARow < 2 || running.size() > MOST_COMPARED) {
      return new Deaths(inARow, Optional.empty());
    }
    // The earliest deaths may have had other reasons, and other workers.
    Map<String, Integer> ofWorkers = new TreeMap<>();
    running.forEach(it -> ofWorkers.put(it, Math.min(inARow, agents.biography(it).deathsInARow())));
    int most = ofWorkers.values().stream().max(Comparator.naturalOrder()).orElse(0);
    if (most < 2) {
      return new Deaths(inARow, Optional.of(List.of()));
    }
    ofWorkers.values().removeIf(it -> it < most);
    return new Deaths(most, Optional.of(List.copyOf(ofWorkers.keySet())));
  }

  private static String repeats(FanOutStage stage, Deaths deaths) {
    if (deaths.inARow() < 2) {
      return "";
    }
    String count = " The program has died here %d times in a row".formatted(deaths.inARow());
    List<String> suspects = deaths.suspects().orElse(null);
    if (suspects == null || stage.workers().size() == 1) {
      return count + ".";
    }
    if (suspects.isEmpty()) {
      return count + ", but no worker was running every time.";
    }
    return "%s, and %s %s running every time."
        .formatted(
            count,
            Phrases.some(suspects.stream().map(stage.labels()::of).toList()),
            suspects.size() == 1 ? "was" : "were");
  }

  private String progress(FanOutStage stage, Gather gather, Set<String> running) {
    int all = stage.workers().size();
    String stored =
        all == 1
            ? "It has no result."
            : "%d of %d results are stored.".formatted(gather.succeeded().size(), all);
    if (running.isEmpty()) {
      return stored;
    }
    WorkerLabels labels = stage.labels();
    for (String worker : running.stream().limit(MOST_NAMED).toList()) {
      String doing = agents.sample(worker).flatMap(ProgramDeath::doing).orElse(null);
      if (doing != null) {
        return "%s %s was %s.".formatted(stored, labels.of(worker), doing);
      }
    }
    return "%s %s %s running."
        .formatted(
            stored,
            Phrases.some(running.stream().map(labels::of).toList()),
            running.size() == 1 ? "was" : "were");
  }

  private static Optional<String> doing(Sampled last) {
    ThreadEvidence thread = last.sample().thread().orElse(null);
    if (thread == null) {
      return last.sample()
          .processes()
          .map(ProcessEvidence::describe)
          .map("running (last sample: %s)"::formatted);
    }
    String call = thread.call().map(it -> it + ", called from ").orElse("");
    return thread.caller().map(caller -> verb(thread.state()) + " in " + call + caller);
  }

  private static String verb(ThreadEvidence.State state) {
    if (state == ThreadEvidence.State.AT_SYNC_POINT) {
      return "waiting";
    }
    return state.isProgress() ? "working" : "blocked";
  }

  private Advice advice(FanOutStage stage, Gather gather, Deaths deaths) {
    Advice again = runAgain(stage, gather);
    if (!deaths.mayRecur()) {
      return again;
    }
    boolean commands = stage.workers().stream().anyMatch(it -> gather.commandOf(it).isPresent());
    String first =
        stage.workers().size() == 1
            ? "Restarting has not helped. Check the program's log and memory use, and fix the crash."
            : "Restarting has not helped. An input may be ending the process, for example by using up its memory. To be sure which, run one at a time (%s), and then fix or remove that input."
                .formatted(commands ? "-P 1" : "atATime(1)");
    return stage.inProgram()
        ? new Advice(first + " Keep the job ID, so that no stored result is lost.", again.action())
        : again.after(first);
  }

  private Advice runAgain(FanOutStage stage, Gather gather) {
    if (!stage.inProgram()) {
      return Advice.runAgain(new Action.Resume(point.scope()));
    }
    WorkerLabels labels = stage.labels();
    List<String> left =
        stage.workers().stream()
            .filter(it -> !gather.results().hasResultOf(it))
            .map(labels::of)
            .toList();
    return new Advice(
        "Run the program again with the same job ID. It repeats only %s."
            .formatted(
                left.size() > MOST_NAMED
                    ? "the %d workers without a result".formatted(left.size())
                    : Phrases.and(left)),
        new Action.RunProgram());
  }
}
