package io.agentsync.internal.evidence;

import io.agentsync.internal.judge.JobWait;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Moment;
import io.agentsync.model.Severity;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ProblemBuilder;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds out whether nothing is happening in a job whose program is running. */
record JobSilence(Scope job, AgentFacts agents, Moment now) {

  /** How long a run may wait behind a quiet program before that is a problem. */
  private static final Duration LONGEST_HOLDUP = Duration.ofMinutes(10);

  /** A second call of {@code resume} or {@code fanout}, which waits for the first. */
  record NextRun(String process, Instant since) {}

  Optional<HealthProblem> find(Supplier<List<JobWait>> ofJob) {
    List<AgentInfo> running =
        agents.whole().unfinishedIn(job).stream()
            .filter(it -> it.ending() instanceof Ending.Running)
            .map(Biography::info)
            .flatMap(Optional::stream)
            .filter(it -> it.status() != AgentStatus.INACTIVE)
            .toList();
    // The outermost program comes first.
    List<AgentInfo> programs =
        running.stream()
            .filter(it -> Programs.standsForProgram(it.agentId()))
            .sorted(Comparator.comparing(it -> !it.agentId().equals(Programs.AGENT)))
            .toList();
    // An applicant to a team is waiting, although no wait shows it.
    if (programs.isEmpty()
        || running.stream().anyMatch(it -> agents.whole().isApplicant(it.agentId()))) {
      return Optional.empty();
    }
    List<JobWait> waits = ofJob.get();
    // A stage that an earlier run has left open says nothing about this one.
    if (waits.stream().anyMatch(JobWait::hasLiveCaller)) {
      return Optional.empty();
    }
    List<Instant> changes =
        waits.stream()
            .flatMap(it -> it.lastChange().map(it.status().sleeps()::skipSince).stream())
            .toList();
    Silence silence = new Silence(now.wall(), id -> Sleeps.between(agents.moments(id), now));
    Instant since = silence.since(running, agents::activity, changes).orElse(null);
    if (since == null) {
      return Optional.empty();
    }
    AgentInfo program = programs.get(0);
    ScopedName name = new ScopedName(program.agentId(), job);
    Optional<NextRun> next =
        programs.stream()
            .flatMap(it -> agents.runsBehind(it.agentId(), now).stream())
            .min(Comparator.comparing(NextRun::since));
    Instant limit = now.wall().minus(LONGEST_HOLDUP);
    boolean holdsUpNext =
        !since.isAfter(limit) && next.filter(it -> !it.since().isAfter(limit)).isPresent();
    String message =
        "is running, but not in a stage, and has been quiet for "
            + Phrases.since(since, now.wall())
            + next.map(it ->
                    "; another run (%s) has been waiting behind it for %s"
                        .formatted(it.process(), Phrases.since(it.since(), now.wall())))
                .orElse("");
    return Optional.of(
        new ProblemBuilder(
                HealthProblem.Type.QUIET_PROGRAM,
                name,
                holdsUpNext ? Severity.WARNING : Severity.INFO,
                Text.quote(message, message))
            .evidence(
                Text.quote(
                    agents.activity(program.agentId()).flatMap(Silence::evidence).orElse("")))
            .remedy(
                Text.format(
                    "If it is stuck, remove what is blocking it, or stop it%s. The next run keeps the stored results.",
                    program.process().map(" (%s)"::formatted).orElse("")))
            .since(Optional.of(since))
            .hung(
                silence.isHang(
                    since, Duration.ZERO, running.stream().map(it -> agents.sample(it.agentId()))))
            .stuck(List.of(name))
            .build());
  }
}
