package io.agentsync.internal.judge;

import io.agentsync.internal.diagnosis.LostLead;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.model.SyncState;
import io.agentsync.model.report.JobOutcome;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.report.WaitStatus.Standing;
import io.agentsync.model.text.Programs;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges a job or run by its program, its waits and how its agents have ended (JOB-9). */
public final class JobJudge {

  private final JobFacts job;
  private final Optional<Program> program;
  private final List<Biography> running;
  private final boolean abandoned;
  private final List<Biography> stoppedMembers;
  private final Set<String> unusedDeclarations;

  private JobJudge(JobFacts job) {
    this.job = job;
    this.program = Program.of(job);
    this.running = job.agents().stream().filter(it -> isRunning(it.ending())).toList();
    this.abandoned = job.gathers().anyMatch(it -> it.queries().abandoned());
    this.stoppedMembers =
        membersAmong(job.agents().stream().filter(it -> it.latest().stop().isPresent()).toList());
    this.unusedDeclarations = findUnusedDeclarations();
  }

  private Set<String> findUnusedDeclarations() {
    // Even a run that has only replayed, or that other agents have outlasted, may have declared.
    Program latest = Program.latest(job).orElse(null);
    if (latest == null || isRunning(latest.ending()) || !running.isEmpty()) {
      return Set.of();
    }
    return waits(latest::hasLeftUnused).stream().map(JobWait::id).collect(Collectors.toSet());
  }

  private List<Biography> membersAmong(List<Biography> agents) {
    return agents.isEmpty()
        ? agents
        : agents.stream().filter(new JobTeams(job.waits())::hasMember).toList();
  }

  public static JobVerdict judge(JobFacts job) {
    return new JobJudge(job).verdict();
  }

  private JobVerdict verdict() {
    if (job.canceled() || anyWait(it -> it.standing() == Standing.CANCELED)) {
      List<JobWait> none = List.of();
      return new JobVerdict(
          JobOutcome.CANCELED,
          List.of(),
          none,
          List.of(),
          Optional.empty(),
          none,
          none,
          none,
          List.of(),
          Set.of());
    }
    List<Biography> failed =
        needed(this::failsTheJob).sorted(Comparator.comparing(Biography::lastSign)).toList();
    List<Biography> working = needed(it -> isRunning(it.ending())).toList();
    List<JobWait> toRedo = waits(it -> it.redoneAt().isPresent());
    if (program.filter(it -> isRunning(it.ending())).isPresent()) {
      // The program may still catch a failure, and make up for it.
      return byWaits(
          JobOutcome.RUNNING, failed, working, waits(it -> !it.status().status().open()));
    }
    if (!toRedo.isEmpty() && !hasFailedSince(toRedo, failed)) {
      return harmless(
          working.isEmpty() ? JobOutcome.ABANDONED : JobOutcome.RUNNING, working, toRedo);
    }
    if (program.filter(Program::wasStopped).isPresent()) {
      return harmless(JobOutcome.ABANDONED, List.of(), List.of());
    }
    if (program.filter(Program::hasFailed).isPresent()) {
      return afterFailure(program.get(), failed);
    }
    boolean anyFailure = !failed.isEmpty() || !waits(this::hasLostItsLead).isEmpty();
    JobOutcome outcome = outcome(anyFailure, !working.isEmpty());
    return byWaits(
        outcome == JobOutcome.RUNNING && job.cleanedUp() ? JobOutcome.ABANDONED : outcome,
        failed,
        Stream.concat(working.stream(), workersOf(waits(JobWait::isAbandoned))).distinct().toList(),
        waits(this::isSettledByProgram));
  }

  private boolean isSettledByProgram(JobWait wait) {
    return wait.isHandled() || wait.isUnused() || unusedDeclarations.contains(wait.id());
  }

  /** Returns the verdict on a job whose waits and agents speak for themselves. */
  private JobVerdict byWaits(
      JobOutcome outcome, List<Biography> failed, List<Biography> working, List<JobWait> harmless) {
    List<JobWait> withoutLead = waits(it -> hasLostItsLead(it) && !harmless.contains(it));
    return new JobVerdict(
        outcome,
        failed,
        withoutLead,
        working,
        program,
        harmless,
        List.of(),
        List.of(),
        stoppedMembers,
        unusedDeclarations);
  }

  /** Returns the verdict on a job in which only the waits that are in use can raise an alarm. */
  private JobVerdict harmless(JobOutcome outcome, List<Biography> working, List<JobWait> toRedo) {
    boolean inUse = outcome == JobOutcome.ABANDONED && !waits(this::isInUse).isEmpty();
    return new JobVerdict(
        inUse ? JobOutcome.RUNNING : outcome,
        List.of(),
        List.of(),
        inUse ? workersOf(job.waits()).toList() : working,
        program,
        waits(it -> !it.hasLiveLead()),
        List.of(),
        toRedo,
        stoppedMembers,
        unusedDeclarations);
  }

  private JobVerdict afterFailure(Program cause, List<Biography> failed) {
    List<Biography> culprits = new ArrayList<>();
    if (!cause.hasPassedOn(job.waits())) {
      culprits.add(cause.agent());
    }
    // The agents that have died with the program are no further problems.
    failed.stream().filter(it -> !cause.includes(it)).forEach(culprits::add);
    return new JobVerdict(
        waits(this::isInUse).isEmpty() ? JobOutcome.FAILED : JobOutcome.RUNNING,
        culprits,
        List.of(),
        workersOf(job.waits()).toList(),
        program,
        waits(this::isSettledByProgram),
        waits(it -> cause.hasLeftBehind(it) && !it.hasLiveLead()),
        List.of(),
        stoppedMembers,
        unusedDeclarations);
  }

  private JobOutcome outcome(boolean anyFailure, boolean anyWorking) {
    if (anyWait(it -> it.countsAs(SyncState.SYNCING))) {
      return JobOutcome.RUNNING;
    }
    if (job.waits().stream().anyMatch(JobWait::hasFailed)) {
      return JobOutcome.FAILED;
    }
    if (anyFailure) {
      // An agent that is still working may restart the one that has failed.
      return anyWorking ? JobOutcome.RUNNING : JobOutcome.FAILED;
    }
    List<JobWait> left = waits(JobWait::isAbandoned);
    if (!left.isEmpty()) {
      return workersOf(left).findAny().isPresent() ? JobOutcome.RUNNING : JobOutcome.ABANDONED;
    }
    if (anyWorking || anyWait(this::hasYetToBegin)) {
      return JobOutcome.RUNNING;
    }
    if (!stoppedMembers.isEmpty()) {
      // A member that was once excused does not count as working.
      return membersAmong(running).isEmpty() ? JobOutcome.ABANDONED : JobOutcome.RUNNING;
    }
    if (program.isEmpty() && job.agents().stream().anyMatch(this::wasStoppedBeforeItsGather)) {
      return JobOutcome.ABANDONED;
    }
    return waits(it -> it.isHandled() || (it.status().partial() && !it.isUnused())).isEmpty()
        ? JobOutcome.GOOD
        : JobOutcome.PARTIAL;
  }

  private boolean hasYetToBegin(WaitStatus wait) {
    return wait.countsAs(SyncState.READY) && !unusedDeclarations.contains(wait.status().syncId());
  }

  /** A large batch takes seconds to read its inputs, and until then has no gather to abandon. */
  private boolean wasStoppedBeforeItsGather(Biography agent) {
    return agent.name().startsWith(Programs.BATCH)
        && agent.latest().endingOfProgram() instanceof Ending.Stopped
        && waits(it -> agent.name().equals(Programs.BATCH + it.id())).isEmpty();
  }

  /** Returns whether anything has gone wrong after the last {@code redo}. */
  private boolean hasFailedSince(List<JobWait> toRedo, List<Biography> failed) {
    Instant redo =
        toRedo.stream().flatMap(it -> it.redoneAt().stream()).max(Instant::compareTo).orElseThrow();
    return Stream.of(
            failed.stream().map(Biography::lastSign),
            program.filter(Program::hasFailed).map(it -> it.agent().lastSign()).stream(),
            waits(it -> it.hasFailed() && !it.wasDeserted()).stream()
                .flatMap(it -> it.status().status().endedAt().stream()))
        .flatMap(times -> times)
        .anyMatch(redo::isBefore);
  }

  private boolean isInUse(JobWait wait) {
    return !job.cleanedUp()
        && (wait.hasLiveLead() || workersOf(List.of(wait)).findAny().isPresent());
  }

  /** Returns the running agents that some waits still expect. */
  private Stream<Biography> workersOf(List<JobWait> waits) {
    return running.stream().filter(it -> waits.stream().anyMatch(wait -> wait.expects(it)));
  }

  private boolean isRunning(Ending ending) {
    return ending instanceof Ending.Running && !job.cleanedUp();
  }

  /** Returns the wanted agents for which neither a wait nor the program answers. */
  private Stream<Biography> needed(Predicate<Biography> wanted) {
    return job.agents().stream()
        .filter(wanted)
        .filter(agent -> program.filter(it -> it.answersFor(agent)).isEmpty())
        .filter(agent -> job.waits().stream().noneMatch(it -> it.answersFor(agent)));
  }

  private List<JobWait> waits(Predicate<JobWait> wanted) {
    return job.waits().stream().filter(wanted).toList();
  }

  /** The Ctrl-C that abandons a gather also ends the commands around its lead (G-14). */
  private boolean failsTheJob(Biography agent) {
    return agent.ending().isFailure()
        && !(abandoned && agent.ending() instanceof Ending.Failed it && it.mayBeStop());
  }

  private boolean hasLostItsLead(JobWait wait) {
    return job.lostLead(wait).flatMap(LostLead::cause).isPresent();
  }

  private boolean anyWait(Predicate<WaitStatus> test) {
    return job.waits().stream().map(JobWait::status).anyMatch(test);
  }
}
