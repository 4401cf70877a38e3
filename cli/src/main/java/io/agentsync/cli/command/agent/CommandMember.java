package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Phases;
import io.agentsync.SynchronizedAgent;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.render.JobAdvice;
import io.agentsync.cli.render.agent.GivenUpLines;
import io.agentsync.cli.runner.GuestDeparture;
import io.agentsync.cli.runner.MemberRunner;
import io.agentsync.cli.text.JsonText;
import io.agentsync.internal.command.CommandFailure;
import io.agentsync.internal.command.MemberListener;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Cause;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.GuestEnds;
import io.agentsync.model.text.ExitCodes;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.TeamPhrases;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The agent of {@code phases}: a member whose work in each phase is to run a command. */
final class CommandMember extends SynchronizedAgent implements MemberListener {

  /**
   * What the member does.
   *
   * @param team the named members; empty for a guest
   * @param passesOutput whether the command's standard output is the member's payload
   * @param dropAfter how long a named member waits for a guest
   */
  record Settings(
      Set<String> team,
      List<String> phases,
      List<String> command,
      boolean passesOutput,
      Optional<String> until,
      Optional<Duration> dropAfter,
      String role,
      Set<String> capabilities) {

    boolean isGuest() {
      return team.isEmpty();
    }
  }

  private final Invocation call;
  private final Settings settings;
  private final Set<String> lostResults = new HashSet<>();
  private boolean waitsForName;
  private boolean hasWorked;
  private long round;
  private Optional<String> signal = Optional.empty();
  private String position = "";
  private List<Text> whenStopped = List.of();
  private @Nullable GuestDeparture departure;

  /** Why a guest has not become a member, which is no failure of the agent. */
  private @Nullable AgentSyncException refusal;

  private boolean hasCheckedEndedTeam;
  private volatile @Nullable AgentSyncException drop;

  CommandMember(Invocation call, AgentSynchronizer synchronizer, String name, Settings settings) {
    super(name, synchronizer);
    this.call = call;
    this.settings = settings;
  }

  /** Executes the member, says how it has ended, and returns the exit code. */
  int runToEnd() throws Exception {
    waitForName(this::noteConflict);
    requireNotCanceled();
    if (settings.isGuest()) {
      checkGuest();
    }
    try {
      execute();
      if (refusal != null) {
        throw refusal;
      }
      if (departure().isRequested()) {
        explainDeparture();
        return ExitCode.TERMINATED.code();
      }
      if (!hasWorked) {
        explainEarlyEnd();
      }
      return ExitCode.DONE.code();
    } catch (CommandFailure e) {
      call.messages()
          .printTrouble(
              List.of(
                  "%s has failed at %s: %s".formatted(getName(), position, e.getMessage()),
                  "To repeat this phase, fix the error and run the same command again."));
      // A supervisor would take these codes for a clean stop, and would not restart the member.
      return e.failure()
          .exitCode()
          .filter(it -> !ExitCodes.isRequestToStop(it))
          .orElse(ExitCode.FINDINGS.code());
    } catch (SyncFailedException e) {
      requireNotCanceled();
      explainFailedWait(e);
      return ExitCode.FINDINGS.code();
    } catch (AgentSyncException e) {
      if (!GuestEnds.isMemberStopped(e)) {
        throw e;
      }
      call.messages()
          .printNote("sync-diag: %s has left its team. %s".formatted(getName(), e.getMessage()));
      return ExitCode.TERMINATED.code();
    } catch (InterruptedException e) {
      requireNotCanceled();
      if (!position.isEmpty()) {
        call.messages()
            .printNote(
                "sync-diag: %s was stopped at %s. %s".formatted(getName(), position, wayBack()));
        whenStopped.forEach(it -> call.messages().printNote(Text.of("  ", it)));
      }
      return ExitCode.afterSignal(signal.orElse("INT"));
    }
  }

  private String wayBack() {
    if (!settings.isGuest()) {
      return "To continue, run the same command again.";
    }
    return departure().hasBecomeNamed()
        ? "It has become a named member, so restart it with --with and the team's list."
        : "To rejoin, run the same command again.";
  }

  /** Registering under a named member's name would wait for that member, or hide its crash. */
  private void checkGuest() {
    try {
      call.admin().scriptWaits().checkGuest(getName(), settings.phases());
    } catch (StoreException e) {
      // The registration outlasts an outage, and the application repeats this check.
    }
  }

  private void explainDeparture() {
    String what = departure().wasMember() ? "has left its team" : "is no longer waiting to join";
    call.messages().printNote("sync-diag: %s %s.".formatted(getName(), what));
  }

  /**
   * Otherwise, the stored payloads would pass for the results of a command that has been changed.
   */
  private void explainEarlyEnd() {
    String nothing = getName() + " did not run its command, because ";
    call.messages()
        .printTrouble(
            round == 1
                ? List.of(
                    nothing + "its --until was already met before round 1.",
                    "Make sure that the condition exits with 1 while there is work to do.")
                : List.of(
                    nothing
                        + "its team has already completed round %d, and its --until is met."
                            .formatted(round - 1),
                    TeamPhrases.howToStartOver(call.scope())));
  }

  /** The exception names a generation, whereas people count rounds. */
  private void explainFailedWait(SyncFailedException failure) {
    Cause cause = failure.result().cause().orElse(null);
    if (position.isEmpty() || cause == null) {
      call.messages().printFailedWait(failure);
      return;
    }
    List<Text> lines = new ArrayList<>(Explanation.of(cause, Scope.NONE).summary());
    // An enclosing exec or resume takes only the first line as the error.
    lines.set(
        0,
        Text.format(
            "The wait at %s ended with %s. Cause: %s",
            position, failure.result().outcome(), lines.get(0)));
    call.messages().printTrouble(lines);
  }

  private void moveTo(String next) {
    position = next;
    reportDoing(next);
  }

  private void noteConflict(AgentConflictException conflict) {
    if (!waitsForName) {
      waitsForName = true;
      call.messages()
          .printTrouble(
              List.of(
                  "waiting for the name %s to be free".formatted(getName()),
                  String.valueOf(conflict.getMessage())));
    }
  }

  private void requireNotCanceled() {
    if (call.scope().isJob()) {
      call.admin()
          .job()
          .cancellation()
          .ifPresent(it -> {
            throw new CommandException(ExitCode.FINDINGS, JobAdvice.canceled(it));
          });
    }
  }

  @Override
  protected boolean validateConfig() {
    return true;
  }

  @Override
  protected String role() {
    return settings.role();
  }

  @Override
  protected Set<String> syncCapabilities() {
    return settings.capabilities();
  }

  @Override
  protected Map<String, Object> run() throws CommandFailure, InterruptedException {
    try (MemberRunner runner = new MemberRunner(call, getName())) {
      try {
        departure = runner.departure();
        Phases phases = join(runner);
        boolean more = true;
        while (more && phases != null && phases.members().contains(getName())) {
          departure().leaveIfRequested();
          more = runPhase(phases, runner);
        }
        return Map.of();
      } catch (InterruptedException e) {
        AgentSyncException dropped = drop;
        if (dropped == null) {
          throw e;
        }
        throw dropped;
      } finally {
        signal = runner.finish();
        if (drop != null) {
          Thread.interrupted();
        }
      }
    }
  }

  /** Returns null for a guest that has not become a member, or has already left. */
  private @Nullable Phases join(MemberRunner runner) throws CommandFailure, InterruptedException {
    String[] names = settings.phases().toArray(String[]::new);
    if (!settings.isGuest()) {
      return joinPhases(settings.team(), names);
    }
    runner.actAsGuest();
    try {
      Phases phases = joinPhasesAsGuest(names);
      while (!phases.members().contains(getName())) {
        // The team has finished.
        if (isDone(phases, runner)) {
          return null;
        }
        if (!hasStopCondition()) {
          refusal = endOfTeam(phases);
          return null;
        }
        hasCheckedEndedTeam = true;
        phases = joinPhasesAsGuest(names);
      }
      return phases;
    } catch (InvalidRequestException e) {
      refusal = e;
    } catch (InterruptedException e) {
      if (!departure().isRequested()) {
        throw e;
      }
    }
    return null;
  }

  /** Returns what a guest is told that tries to advance after its team has ended. */
  private static AgentSyncException endOfTeam(Phases phases) throws InterruptedException {
    try {
      throw new IllegalStateException("an agent that is no member has got " + phases.advance());
    } catch (AgentSyncException ended) {
      return ended;
    }
  }

  private GuestDeparture departure() {
    return Objects.requireNonNull(departure);
  }

  @Override
  public Optional<Duration> dropAfter() {
    return settings.dropAfter();
  }

  @Override
  public boolean hasStopCondition() {
    return settings.until().isPresent() && !hasCheckedEndedTeam;
  }

  @Override
  public void dropped(AgentSyncException why) {
    drop = why;
  }

  @Override
  public void applying() throws InterruptedException {
    departure().applying();
  }

  @Override
  public void admitted(Runnable leave) {
    departure().admitted(leave);
  }

  /** Checks the stop condition, if there is one and a round is about to begin. */
  private boolean isDone(Phases phases, MemberRunner runner)
      throws CommandFailure, InterruptedException {
    round = phases.round();
    if (settings.until().isEmpty() || !phases.current().equals(settings.phases().getFirst())) {
      return false;
    }
    // The round has not begun yet, and may never begin.
    moveTo("--until " + (round == 1 ? "before round 1" : "after round " + (round - 1)));
    return runner.test(settings.until().orElseThrow(), turnAt(phases));
  }

  private MemberRunner.Turn turnAt(Phases phases) {
    return new MemberRunner.Turn(
        phases.current(), phases.round(), phases.members(), results(phases));
  }

  /** Works on the current phase, and waits for the team. Returns false if the member is done. */
  private boolean runPhase(Phases phases, MemberRunner runner)
      throws CommandFailure, InterruptedException {
    if (isDone(phases, runner)) {
      return false;
    }
    moveTo(phases.toString());
    MemberRunner.Turn turn = turnAt(phases);
    hasWorked = true;
    String output = runner.work(settings.command(), turn, settings.passesOutput());
    try {
      if (!call.messages()
          .tellingCauses(
              turn.phase(),
              it -> whenStopped = GivenUpLines.of(getName(), it),
              () -> advance(phases, output))) {
        throw new InterruptedException();
      }
    } catch (InvalidRequestException e) {
      if (output.isBlank()) {
        throw e;
      }
      // An output can outgrow the limit when it is written as JSON.
      throw MemberRunner.unusable(String.valueOf(e.getMessage()));
    }
    return true;
  }

  /** Returns false if the thread was interrupted. */
  private static boolean advance(Phases phases, String output) {
    try {
      var _ = output.isBlank() ? phases.advance() : phases.advanceWith(output);
      return true;
    } catch (InterruptedException e) {
      return false;
    }
  }

  private String results(Phases phases) {
    Map<String, Object> all = new LinkedHashMap<>();
    for (String phase : settings.phases()) {
      try {
        phases
            .resultOf(phase)
            .filter(it -> !it.payloads().isEmpty())
            .ifPresent(it -> all.put(phase, it.payloads()));
      } catch (AgentSyncException lost) {
        // A team that passes no values must not be held up by a result that it never reads.
        if (settings.passesOutput() || settings.until().isPresent()) {
          throw lost;
        }
        if (lostResults.add(phase)) {
          call.messages().printTrouble(List.of("warning: " + lost.getMessage()));
        }
      }
    }
    return JsonText.write(all) + "\n";
  }
}
