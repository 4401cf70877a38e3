package io.agentsync.internal.inspect.health;

import io.agentsync.internal.judge.JobWait;
import io.agentsync.internal.judge.Program;
import io.agentsync.internal.judge.ProgramText;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.Application;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.GuestDroppedException;
import io.agentsync.internal.registry.Start;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Liveness;
import io.agentsync.model.Severity;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.AgentTrouble.Concern;
import io.agentsync.model.report.FailureOrigin;
import io.agentsync.model.report.GuestPlace;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.SameReason;
import io.agentsync.model.report.TeamStanding;
import io.agentsync.model.report.TeamTies;
import io.agentsync.model.text.ErrorSummary;
import io.agentsync.model.text.ExitCodes;
import io.agentsync.model.text.FreeText;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;

/** Describes what is wrong with the agents that {@link TroubledAgents} finds. */
final class AgentTroubles {
  private AgentTroubles() {}

  static AgentTrouble ofProgram(Program program, List<JobWait> waitsLeft, Concern concern) {
    Biography agent = program.agent();
    ProgramText text = new ProgramText(program, waitsLeft);
    Map<String, Long> leftBehind = new TreeMap<>();
    waitsLeft.forEach(it -> leftBehind.put(it.id(), it.status().decisiveGeneration()));
    return new AgentTrouble(
        agent.name(),
        agent.scope(),
        HealthProblem.Type.AGENT_DOWN,
        concern,
        agent.latest().heldSince(),
        Optional.of(agent.lastSign()),
        program.ending() instanceof Ending.Died,
        agent.deathsInARow(),
        Severity.ERROR,
        text.failure(),
        text.summary(),
        text.errorLine(),
        text.errorLine(),
        /* messageHasClue= */ false,
        SameReason.ofError(text.error().orElse(Liveness.DEAD.name()), agent.scope()),
        leftBehind,
        FailureOrigin.OWN,
        Optional.empty(),
        /* lacksOnlyHeartbeats= */ false,
        teamsOf(agent));
  }

  static AgentTrouble of(Biography agent, Concern concern) {
    Ending ending = agent.ending();
    Optional<Ending.Failed> error =
        ending instanceof Ending.Failed it ? Optional.of(it) : agent.latest().reportedError();
    Optional<String> thrown = error.flatMap(Ending.Failed::thrown).map(AgentFailure::error);
    Optional<String> action = error.flatMap(Ending.Failed::action);
    Optional<Long> exitCode = error.flatMap(Ending.Failed::exitCode);
    String message;
    if (error.isEmpty()) {
      message =
          agent
              .info()
              .map(it -> it.liveness() + ": " + it.evidence())
              .orElse("DEAD: its process is no longer running");
      message += agent.lacksOnlyHeartbeats() ? "; " + RequiredAgents.NO_HEARTBEAT : "";
    } else {
      message =
          thrown
              .map("threw "::concat)
              .orElse("reported status ERROR" + action.map(": "::concat).orElse(""));
    }
    if (exitCode.isPresent()) {
      // Unlike an exception, an exit code does not say where it happened.
      message +=
          agent.latest().actionBeforeError().map(" (last reported: %s)"::formatted).orElse("");
    }
    FailureOrigin origin =
        exitCode.isPresent()
            ? FailureOrigin.UNKNOWN
            : error.map(it -> FailureOrigin.of(it.detail())).orElse(FailureOrigin.OWN);
    // The message of such a timeout changes with the wait, but it is the same error every time.
    String sameError =
        origin == FailureOrigin.GAVE_UP
            ? TimeoutException.class.getName()
            : thrown.or(() -> action).orElse("");
    Liveness liveness = agent.info().map(AgentInfo::liveness).orElse(Liveness.DEAD);
    return new AgentTrouble(
        agent.name(),
        agent.scope(),
        agent.info().isEmpty() && agent.scope().run().isEmpty()
            ? HealthProblem.Type.FAILED_BLOCK
            : HealthProblem.Type.AGENT_DOWN,
        concern,
        agent.latest().heldSince(),
        ending.isFailure() ? Optional.of(agent.lastSign()) : Optional.empty(),
        ending instanceof Ending.Died,
        agent.deathsInARow(),
        error.isPresent() || ending.isFailure() ? Severity.ERROR : Severity.WARNING,
        // The exceptions of this library have several lines.
        FreeText.inOneLine(message),
        error.isEmpty() ? FreeText.inOneLine(message) : summary(error.get()),
        error.flatMap(Ending.Failed::printed),
        error.flatMap(AgentTroubles::clue).map(FreeText::inOneLine),
        error.filter(it -> it.printed().isEmpty() && !hasOnlyExitCode(it)).isPresent(),
        error.isEmpty() ? liveness.name() : SameReason.ofError(sameError, agent.scope()),
        Map.of(),
        origin,
        exitCode,
        agent.lacksOnlyHeartbeats(),
        teamsOf(agent));
  }

  private static String summary(Ending.Failed failed) {
    String error = failed.thrown().map(it -> "threw " + it.error()).or(failed::action).orElse("");
    String facts = ErrorSummary.of(error);
    return "has failed" + (facts.isEmpty() ? "" : " (" + facts + ")");
  }

  /** Describes a crash loop by its latest crash, so that it is recognized as the same problem. */
  static AgentTrouble ofLoop(Biography agent, List<Start> crashes, Instant now) {
    Start latest = crashes.get(0);
    AgentTrouble last = of(agent.only(List.of(latest)), Concern.UNHEALTHY);
    Optional<String> withoutError =
        latest.ending() instanceof Ending.Exited
            ? Optional.of("called System.exit")
            : Optional.of("died").filter(any -> last.died());
    String loop =
        "keeps crashing: it has died or failed %d times in a row%s; the last time, it "
            .formatted(crashes.size(), CrashLoops.runningAgain(agent, now));
    return new AgentTrouble(
        agent.name(),
        agent.scope(),
        HealthProblem.Type.CRASH_LOOP,
        Concern.UNHEALTHY,
        agent.latest().heldSince(),
        Optional.empty(),
        /* died= */ false,
        0,
        Severity.ERROR,
        loop + withoutError.orElse(last.message()),
        loop + withoutError.orElse(last.summary()),
        last.errorLine(),
        last.clue(),
        last.messageHasClue(),
        last.reason(),
        Map.of(),
        last.origin(),
        last.exitCode(),
        /* lacksOnlyHeartbeats= */ false,
        teamsOf(agent));
  }

  /** A member that crashes again as it starts, before it can rejoin, is still a member. */
  private static TeamTies teamsOf(Biography agent) {
    List<Start> starts = agent.starts();
    int first = starts.size() - 1;
    while (first > 0 && !starts.get(first - 1).hasLeft()) {
      first--;
    }
    return new TeamTies(
        starts.get(first).from(),
        starts.subList(first, starts.size()).stream()
            .flatMap(it -> it.changes().stream())
            .flatMap(it -> it.held().reported().newTeam().stream())
            .filter(it -> it.standing().isMember())
            .map(Application::phases)
            .distinct()
            .toList(),
        guestPlace(agent));
  }

  private static Optional<GuestPlace> guestPlace(Biography agent) {
    Optional<GuestPlace> place = agent.latest().last().guestPlace();
    return switch (agent.ending()) {
      case Ending.Died _ -> place;
      case Ending.Failed it when GuestDroppedException.isIn(it.detail()) ->
          Optional.of(
              new GuestPlace(
                  place.map(GuestPlace::phases).orElse(List.of()), TeamStanding.DROPPED, 0));
      default -> Optional.empty();
    };
  }

  /** The exit code of a signal says what has happened, and any other code does not. */
  private static boolean hasOnlyExitCode(Ending.Failed failed) {
    Optional<Long> code = failed.exitCode();
    return failed.detail().errorLine().isEmpty()
        && code.isPresent()
        && !ExitCodes.isSignal(code.get());
  }

  private static Optional<String> clue(Ending.Failed failed) {
    if (!hasOnlyExitCode(failed)) {
      return failed.detail().errorLine().or(failed::error);
    }
    return Optional.of(
        "no error is stored, so check the command's own output or log"
            + (failed.detail().stderrNotKept() ? " (`exec --keep-stderr` stores the error)" : ""));
  }
}
