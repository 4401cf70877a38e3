package io.agentsync.internal.inspect.jobs;

import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.inspect.jobs.JobFactsReader.Job;
import io.agentsync.internal.judge.JobTeams;
import io.agentsync.internal.judge.JobVerdict;
import io.agentsync.internal.judge.JobWait;
import io.agentsync.internal.judge.LatestRun;
import io.agentsync.internal.judge.Program;
import io.agentsync.internal.judge.ProgramText;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.Start;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncState;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.report.JobOutcome;
import io.agentsync.model.report.JobSummary;
import io.agentsync.model.report.JobSummary.Why;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.report.WaitStatus.Standing;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sums up one job or run that has been judged, with the most important reason for its outcome.
 *
 * @param notes what the diagnosis says about the waits, the worst first
 */
record JobSummarizer(
    Job job, boolean cleanedUp, Optional<Cancellation> cancellation, List<Note> notes) {

  /**
   * A cause or a finding, with the wait that it concerns.
   *
   * @param death what people are told instead if the program has died at that wait
   */
  record Note(Optional<String> syncId, boolean over, Why why, Optional<Why> death) {
    Note(Optional<String> syncId, boolean over, Why why) {
      this(syncId, over, why, Optional.empty());
    }
  }

  /** Returns the summary; empty if nothing has happened in the job. */
  Optional<JobSummary> summary() {
    List<Instant> times = times();
    if (times.isEmpty()) {
      return Optional.empty();
    }
    JobOutcome outcome = job.verdict().outcome();
    Optional<Note> note =
        switch (outcome) {
          case RUNNING -> ofRunning();
          case FAILED ->
              failedProgram()
                  .or(this::failedRerun)
                  .or(this::error)
                  .or(this::failedAgent)
                  .or(() -> at(it -> it.countsAs(SyncState.ERROR), it -> "ended with " + it.word()))
                  .or(() -> at(this::hasLostItsLead, it -> "its lead has died"));
          case PARTIAL -> ofPartial();
          case CANCELED ->
              cancellation.map(it ->
                  note(
                      Severity.INFO,
                      "canceled by " + it.actor() + it.reason().map(": "::concat).orElse(""),
                      Set.of()));
          case ABANDONED ->
              awaitedRun()
                  .or(() -> at(this::isAbandoned, it -> "its lead stopped waiting"))
                  .or(() ->
                      at(it -> it.countsAs(SyncState.ERROR), it -> "its agents stopped waiting"))
                  .or(() -> at(it -> it.status().open(), it -> "cleaned up while it was open"))
                  .or(this::stoppedMembers);
          case GOOD ->
              at(
                  it ->
                      it.status().outcome().equals(Optional.of(SyncOutcome.FORCED))
                          && !it.calledOff(),
                  it -> "forced" + it.status().actor().map(" by "::concat).orElse(""));
        };
    Optional<String> syncId = note.flatMap(Note::syncId);
    return Optional.of(
        new JobSummary(
            job.scope(),
            outcome,
            cleanedUp,
            Collections.min(times),
            LatestRun.of(job.facts()),
            outcome == JobOutcome.RUNNING ? Optional.empty() : Optional.of(Collections.max(times)),
            waits()
                .map(WaitStatus::status)
                .filter(it -> syncId.equals(Optional.of(it.syncId())))
                .findFirst(),
            note.map(Note::why),
            note.map(this::shown)));
  }

  private Why shown(Note note) {
    return note.death().orElse(note.why()).shownAs(ShownNames.of(waits().toList()), job.scope());
  }

  private Optional<Note> error() {
    return first(it -> it.why().severity() == Severity.ERROR);
  }

  private Optional<Note> ofRunning() {
    return first(it -> !it.over() && it.why().severity() != Severity.INFO)
        .or(this::failedProgram)
        .or(this::error)
        .or(this::failedAgent)
        .or(this::troubledAgent)
        .or(() -> first(it -> !it.over()))
        .or(this::workingAgents)
        .or(() ->
            at(
                it -> it.countsAs(SyncState.READY),
                it ->
                    it.gather().isPresent() ? "no lead has come yet" : "no agent has arrived yet"))
        .or(() -> at(it -> it.countsAs(SyncState.SYNCING), it -> "still waiting"));
  }

  private Optional<Note> ofPartial() {
    Optional<Note> plain =
        at(it -> isAmong(it, JobWait::isHandled), it -> "ended with " + it.word())
            .or(() ->
                at(
                    it -> it.partial() && !it.calledOff(),
                    it -> it.status().reason().map(it::reason).orElse(Text.of("met its minimum"))));
    return first(it -> it.syncId().equals(plain.flatMap(Note::syncId))).or(() -> plain);
  }

  private boolean isAbandoned(WaitStatus wait) {
    return wait.standing() == Standing.ABANDONED && !isAmong(wait, JobWait::isUnused);
  }

  private boolean isAmong(WaitStatus wait, Predicate<JobWait> wanted) {
    return job.facts().waits().stream()
        .anyMatch(it -> it.id().equals(wait.status().syncId()) && wanted.test(it));
  }

  private Optional<Note> awaitedRun() {
    JobVerdict verdict = job.verdict();
    if (!verdict.toRedo().isEmpty()) {
      String id = verdict.toRedo().get(0).id();
      return at(it -> it.status().syncId().equals(id), it -> "has results to redo; run it again");
    }
    if (verdict.program().filter(Program::wasStopped).isEmpty()) {
      return Optional.empty();
    }
    String words = "stopped before its end; run it again to continue";
    return at(
            it ->
                it.status().state() != SyncState.COMPLETED
                    && !isAmong(it, wait -> wait.isUnused() || wait.isHandled()),
            it -> words)
        .or(() -> Optional.of(note(Severity.INFO, words, Set.of())));
  }

  private Optional<Note> stoppedMembers() {
    List<String> names =
        job.verdict().stoppedMembers().stream()
            .map(Biography::name)
            .sorted(NameOrder.BY_VALUE)
            .toList();
    if (names.isEmpty()) {
      return Optional.empty();
    }
    Text words =
        Text.of(
            Text.agents(names),
            names.size() == 1 ? " was" : " were",
            " stopped; restart the team to continue");
    return Optional.of(note(Severity.INFO, words, Set.copyOf(names)));
  }

  private Optional<Note> failedProgram() {
    Program program = job.verdict().failedProgram().orElse(null);
    if (program == null) {
      return Optional.empty();
    }
    ProgramText text = new ProgramText(program, job.verdict().leftBehind());
    Text words =
        Text.of(
            "its program ",
            Text.quote(text.failure() + text.errorLine().map(": "::concat).orElse("")));
    Why why = Why.of(job.scope(), Severity.ERROR, words, Set.of(program.agent().name()));
    return Optional.of(
        new Note(
            text.stages().stream().findFirst().map(JobWait::id),
            true,
            why.withError(text.error().orElse(""))));
  }

  private Optional<Note> failedAgent() {
    return job.verdict().failed().stream().findFirst().map(this::ofFailure);
  }

  /** A second run may fail before it reaches the gather that was reopened for it. */
  private Optional<Note> failedRerun() {
    return job.waits().stream()
        .flatMap(it -> it.gather().stream())
        .filter(it -> it.queries().attemptToRepeat().isPresent())
        .flatMap(reopened ->
            job.verdict().failed().stream()
                .filter(it -> it.latest().from().isAfter(reopened.openedAt().wall())))
        .findFirst()
        .map(this::ofFailure);
  }

  private Note ofFailure(Biography agent) {
    Text words = Text.of("died", lastAction(agent));
    String error = "";
    if (agent.ending() instanceof Ending.Failed failed) {
      error = failed.error().orElse("");
      words =
          Text.of(
              "has failed",
              inParentheses(
                  failed.error().map(failed.thrown().isPresent() ? "threw "::concat : ""::concat)));
    }
    Why why =
        Why.of(
            job.scope(),
            Severity.ERROR,
            Text.of(Text.agent(agent.name()), " ", words),
            Set.of(agent.name()));
    return new Note(Optional.empty(), true, why.withError(error));
  }

  /** An action from before the end of one of the agent's waits need not be what it was doing. */
  private Text lastAction(Biography agent) {
    Registration last = agent.latest().last();
    boolean waitedSince =
        waits()
            .map(WaitStatus::status)
            .filter(it -> it.arrived().contains(agent.name()))
            .anyMatch(
                it -> it.endedAt().orElse(Instant.MAX).isAfter(last.reported().actionSince()));
    return inParentheses(last.action().map(it -> waitedSince ? "last reported: " + it : it));
  }

  private static Text inParentheses(Optional<String> text) {
    return text.map(it -> Text.format(" (%s)", Text.quote(it))).orElse(Text.EMPTY);
  }

  private boolean hasLostItsLead(WaitStatus wait) {
    return job.verdict().withoutLead().stream().anyMatch(it -> it.status().equals(wait));
  }

  private Optional<Note> troubledAgent() {
    for (Biography agent : job.verdict().working()) {
      if (agent.ending() instanceof Ending.Running running && running.needsAttention()) {
        Set<String> name = Set.of(agent.name());
        return Optional.of(
            running.reportsError()
                ? note(
                    Severity.ERROR,
                    Text.of(
                        Text.agent(agent.name()),
                        " reports an error",
                        inParentheses(agent.latest().last().action())),
                    name)
                : note(
                    Severity.WARNING,
                    Text.of(Text.agent(agent.name()), " has stopped sending heartbeats"),
                    name));
      }
    }
    return Optional.empty();
  }

  private Optional<Note> workingAgents() {
    List<Biography> working =
        job.verdict().working().stream().filter(it -> it.info().isPresent()).toList();
    if (working.isEmpty()) {
      return Optional.empty();
    }
    List<String> names = working.stream().map(Biography::name).toList();
    Text doing =
        working.size() > 1
            ? Text.of(" are running")
            : Text.of(" is running", lastAction(working.get(0)));
    return Optional.of(
        note(
            Severity.INFO,
            Text.of(
                Text.agents(NameOrder.sorted(names).stream().map(Programs::inWords).toList()),
                doing),
            Set.copyOf(names)));
  }

  private Optional<Note> first(Predicate<Note> wanted) {
    return notes.stream().filter(wanted).findFirst();
  }

  private Optional<Note> at(
      Predicate<WaitStatus> wanted, Function<WaitStatus, CharSequence> words) {
    return waits()
        .filter(wanted)
        .findFirst()
        .map(it ->
            new Note(
                Optional.of(it.status().syncId()),
                !it.status().open(),
                Why.of(job.scope(), Severity.INFO, words.apply(it), Set.of())));
  }

  private Note note(Severity severity, CharSequence message, Set<String> agents) {
    return new Note(Optional.empty(), false, Why.of(job.scope(), severity, message, agents));
  }

  private Stream<WaitStatus> waits() {
    return job.facts().waits().stream()
        .filter(it -> !job.verdict().unusedDeclarations().contains(it.id()))
        .map(JobWait::status);
  }

  /** Returns when things have happened in the job. What a cleanup has written does not count. */
  private List<Instant> times() {
    List<Instant> times = new ArrayList<>();
    for (Subject subject : job.waits()) {
      subject.newest().ifPresent(it -> times.add(it.openedAt().wall()));
      subject.seen().values().forEach(it -> times.add(it.at()));
    }
    waits()
        .filter(it -> !it.calledOff())
        .forEach(it -> it.status().endedAt().ifPresent(times::add));
    JobTeams teams = new JobTeams(job.facts().waits());
    for (Biography agent : job.facts().agents()) {
      List<Start> starts = teams.withoutIdleStarts(agent.name(), agent.starts());
      if (!starts.isEmpty()) {
        times.add(starts.get(0).from());
        times.add(starts.getLast().lastSign());
      }
    }
    cancellation.ifPresent(it -> times.add(it.at()));
    return times;
  }
}
