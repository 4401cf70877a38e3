package io.agentsync.internal.inspect.cleanup;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.naming.StoredNames;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.registry.TrimmedAgent;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.OutdatedAttempts;
import io.agentsync.internal.syncpoint.ResultReference;
import io.agentsync.internal.syncpoint.RunSpan;
import io.agentsync.journal.JournalName;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** What is outdated in one job, as far as a cleanup has read it (JOB-15). */
final class TrimPlan {

  final StoredJob job;

  /** The gathers that have outdated attempts. */
  final Map<JournalName, OutdatedAttempts> gathers = new LinkedHashMap<>();

  /** The workers that no attempt refers to once the gathers have been trimmed. */
  final Map<JournalName, AgentState> workers = new LinkedHashMap<>();

  /** The other agents that have old registrations, each with the time up to which they are old. */
  final Map<JournalName, Instant> registrations = new LinkedHashMap<>();

  private final Instant cutoff;
  private final Map<JournalName, Biography> agents = new HashMap<>();

  /** The runs of the job's outermost program. */
  private final List<RunSpan> programRuns;

  /** Before this time, a batch may have been part of a run that has been trimmed. */
  private final Instant knownSince;

  /** Whether a gather has outdated attempts, but cannot be trimmed while its newest one is open. */
  private boolean postponed;

  TrimPlan(StoredJob job, Instant cutoff) {
    this.job = job;
    this.cutoff = cutoff;
    job.agents()
        .forEach((name, state) -> agents.put(name, AgentJournals.biography(name, List.of(state))));
    JournalName outermost = AgentJournals.of(Scope.ofJob(job.id()), Programs.AGENT);
    AgentState program = job.agents().getOrDefault(outermost, new AgentState());
    this.programRuns =
        AgentJournals.biography(outermost, List.of(program)).starts().stream()
            .map(it -> span(it, false))
            .toList();
    boolean lacksRuns = program.head().filter(it -> it.after() > 0).isPresent();
    this.knownSince = lacksRuns && !programRuns.isEmpty() ? programRuns.get(0).from() : Instant.MIN;
    job.waits().forEach((name, point) -> point.gather().ifPresent(it -> planGather(name, it)));
    if (!gathers.isEmpty() || hasTrimmedGather()) {
      planWorkers();
    }
    planRegistrations();
  }

  private void planGather(JournalName name, Gather newest) {
    OutdatedAttempts outdated = outdated(name, newest).orElse(null);
    if (outdated != null && newest.open()) {
      postponed = true;
    } else if (outdated != null) {
      gathers.put(name, outdated);
    }
  }

  /** Returns what is outdated in a gather of this job, which may have been read again. */
  Optional<OutdatedAttempts> outdated(JournalName name, Gather newest) {
    List<RunSpan> runs = new ArrayList<>(programRuns);
    agents.forEach((agent, life) -> {
      if (agent.id().equals(WorkerNames.ofBatch(name.id())) || Programs.isNested(agent.id())) {
        life.starts().stream()
            .filter(it -> !it.from().isBefore(knownSince))
            .forEach(it -> runs.add(span(it, true)));
      }
    });
    return OutdatedAttempts.of(newest, runs, cutoff)
        .map(it -> it.keeping(StoredNames.predecessors(it.workersLeft(newest), it.results())));
  }

  private static RunSpan span(Start run, boolean inner) {
    // A program passes its beginning on in milliseconds.
    Instant from = run.from().truncatedTo(ChronoUnit.MILLIS);
    return new RunSpan(
        from, run.lastSign(), run.endingOfProgram() instanceof Ending.Finished, inner);
  }

  private void planWorkers() {
    Set<String> needed = new HashSet<>();
    Set<String> trimmed = new HashSet<>();
    job.waits()
        .forEach((name, point) -> {
          Gather newest = point.gather().orElse(null);
          if (newest != null) {
            needed.addAll(
                gathers.getOrDefault(name, OutdatedAttempts.none(newest)).workersLeft(newest));
            if (newest.isTrimmed() || gathers.containsKey(name)) {
              trimmed.add(name.id());
            }
          }
        });
    job.agents()
        .forEach((name, agent) -> {
          Start last = needed.contains(name.id()) ? null : life(name).latestIfAny().orElse(null);
          if (last != null
              && last.gather().filter(trimmed::contains).isPresent()
              && !last.lastSign().isAfter(cutoff)) {
            workers.put(name, agent);
          }
        });
  }

  private void planRegistrations() {
    job.agents()
        .forEach((name, agent) -> {
          boolean program = Programs.standsForProgram(name.id());
          if (agent.nextNumber() > 2 && !workers.containsKey(name) && !(program && postponed)) {
            Instant until = program ? firstFailure() : cutoff;
            if (program && !name.id().equals(Programs.AGENT)) {
              until = beforeEnclosingRun(life(name), until);
            }
            if (TrimmedAgent.oldestToKeep(life(name), until, program).isPresent()) {
              registrations.put(name, until);
            }
          }
        });
  }

  /** A run keeps all of its batches, because their number tells what it may have replayed. */
  private Instant beforeEnclosingRun(Biography inner, Instant until) {
    Registration oldest = TrimmedAgent.oldestToKeep(inner, until, true).orElse(null);
    for (RunSpan run : programRuns) {
      if (oldest != null && run.contains(oldest.since().wall())) {
        return run.from();
      }
    }
    return until;
  }

  /** A program answers for a failed agent only while it has the run of that failure (JOB-9). */
  private Instant firstFailure() {
    Instant first = cutoff;
    for (Map.Entry<JournalName, Biography> agent : agents.entrySet()) {
      Start last = agent.getValue().latestIfAny().orElse(null);
      if (last != null
          && !last.ending().isClean()
          && !workers.containsKey(agent.getKey())
          && last.from().isBefore(first)) {
        first = last.from();
      }
    }
    return first;
  }

  private Biography life(JournalName agent) {
    return Objects.requireNonNull(agents.get(agent));
  }

  boolean hasTrimmedGather() {
    return job.gathers().anyMatch(Gather::isTrimmed);
  }

  /** Returns the ID of a worker's last record, by which to tell that it has not come back. */
  Optional<String> lastRecordOf(JournalName worker) {
    return Objects.requireNonNull(workers.get(worker)).last();
  }

  /** Returns whether a gather is as it was when this plan was made. */
  boolean isUnchanged(JournalName gather, StoredJob later) {
    return Objects.equals(job.marks().get(gather), later.marks().get(gather));
  }

  /** Returns the IDs of the large results that are outdated in a gather. */
  List<String> outdatedLargeResults(JournalName gather) {
    Set<String> outdated = Objects.requireNonNull(gathers.get(gather)).results();
    List<String> ids = new ArrayList<>();
    Objects.requireNonNull(job.waits().get(gather))
        .gather()
        .orElseThrow()
        .results()
        .allResults()
        .forEach((worker, result) -> {
          if (outdated.contains(worker) && result.orElse(null) instanceof ResultReference it) {
            ids.add(it.id());
          }
        });
    return ids;
  }

  boolean isEmpty() {
    return gathers.isEmpty() && workers.isEmpty() && registrations.isEmpty();
  }

  /** Lists what is outdated, as in "20 results and 1 attempt". */
  String describe() {
    int results = gathers.values().stream().mapToInt(it -> it.results().size()).sum();
    int attempts = gathers.values().stream().mapToInt(OutdatedAttempts::attempts).sum();
    if (attempts == 0) {
      return "the records of earlier runs";
    }
    return (results == 0 ? "" : Phrases.count(results, "result") + " and ")
        + Phrases.count(attempts, "attempt");
  }
}
