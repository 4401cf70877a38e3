package io.agentsync.cli.render;

import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Finding;
import io.agentsync.model.Liveness;
import io.agentsync.model.Severity;
import io.agentsync.model.report.Diagnoses;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.text.CauseTraits;
import io.agentsync.model.text.CauseTraits.Trait;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One sync point or agent that is not healthy.
 *
 * @param severity {@code WARNING} or {@code ERROR}
 * @param reason what is wrong with it
 * @param origin the facts behind the reason
 */
public record HealthProblem(Kind kind, Severity severity, String id, String reason, Origin origin) {

  /**
   * The facts that identify a problem. Unlike its reason, they do not change as time passes.
   *
   * @param topic what kind of problem it is, if a sync point may have several at the same time
   * @param ids all sync points that it concerns
   * @param agents the agents that cause it
   * @param failedAt the time of the failure; empty if agents are still waiting
   * @param command the arguments that make {@code sync-diag} show the details
   */
  public record Origin(
      String topic,
      Set<String> ids,
      Set<String> agents,
      Optional<Instant> failedAt,
      String message,
      String command) {}

  /** What is unhealthy, under the names that programs see. */
  public enum Kind {
    SYNC_POINT("syncPoint", "sync point "),
    AGENT("agent", "agent ");

    private final String label;
    private final String word;

    Kind(String label, String word) {
      this.label = label;
      this.word = word;
    }

    String label() {
      return label;
    }

    String noun() {
      return word.strip();
    }

    /** Returns a name for use in sentences, such as {@code sync point deploy}. */
    public String named(String id) {
      return word + id;
    }
  }

  /**
   * How long agents may wait before a check complains, even if all seems well.
   *
   * @param warning how long a wait may last before it is a warning
   * @param error how long a wait may last before it is an error
   */
  public record WaitLimits(Optional<Duration> warning, Optional<Duration> error, Instant now) {

    /** Returns how much a cause matters. */
    private Severity severity(Cause cause) {
      if (cause.over()) {
        return cause.severity();
      }
      if (cause.severity() == Severity.ERROR || exceeds(cause, error)) {
        return Severity.ERROR;
      }
      return exceeds(cause, warning) ? Severity.WARNING : cause.severity();
    }

    /** Returns the cause, with the time that agents have waited for it. */
    private String describe(Cause cause) {
      return cause.message() + CauseLines.effect(cause, now);
    }

    private boolean exceeds(Cause cause, Optional<Duration> limit) {
      return limit.isPresent()
          && cause
              .since()
              .filter(since -> Duration.between(since, now).compareTo(limit.get()) >= 0)
              .isPresent();
    }
  }

  /** Finds urgent causes, other findings, and agents that failed or stopped responding. */
  public static List<HealthProblem> find(
      Diagnoses found, List<AgentInfo> agents, WaitLimits limits) {
    List<HealthProblem> problems = new ArrayList<>();
    Set<String> named = new HashSet<>();
    for (Cause cause : found.causes()) {
      Severity severity = limits.severity(cause);
      if (severity != Severity.INFO) {
        problems.add(
            new HealthProblem(
                Kind.SYNC_POINT,
                severity,
                id(cause.syncId(), cause.run()),
                limits.describe(cause),
                origin(cause)));
        // An agent may have ended since a wait for it failed.
        if (!cause.over() || CauseTraits.of(cause.kind()).is(Trait.ABOUT_THE_AGENT)) {
          named.addAll(cause.agents());
        }
      }
    }
    for (WaitDiagnosis point : found.points()) {
      for (Finding finding : point.unexplained()) {
        if (finding.severity() != Severity.INFO) {
          String id = id(point.status().syncId(), point.status().run());
          problems.add(
              new HealthProblem(
                  Kind.SYNC_POINT,
                  finding.severity(),
                  id,
                  finding.message(),
                  new Origin(
                      finding.code(),
                      Set.of(id),
                      finding.agents(),
                      Optional.empty(),
                      finding.message(),
                      diagnose(point.status().syncId(), point.status().run()))));
        }
      }
    }
    agents.stream()
        .filter(agent -> !named.contains(agent.agentId()))
        .flatMap(agent -> of(agent).stream())
        .forEach(problems::add);
    return problems;
  }

  /** Returns the name of a sync point in sentences. */
  public static String id(String syncId, Optional<String> run) {
    return syncId + run.map(name -> " (run " + name + ")").orElse("");
  }

  /** Returns the ID without the run that {@link #id(String, Optional)} has added. */
  String idWithoutRun() {
    int space = id.indexOf(' ');
    return space < 0 ? id : id.substring(0, space);
  }

  private static Origin origin(Cause cause) {
    return new Origin(
        cause.kind() == CauseKind.DAMAGED ? "damaged" : "",
        cause.syncIds().stream().map(id -> id(id, cause.run())).collect(Collectors.toSet()),
        cause.agents(),
        cause.over() ? cause.since() : Optional.empty(),
        cause.message(),
        diagnose(cause.syncId(), cause.run()));
  }

  private static String diagnose(String syncId, Optional<String> run) {
    return "diagnose " + syncId + run.map(name -> " --run " + name).orElse("");
  }

  /** Returns what is wrong with which sync point or agent. */
  public String sentence() {
    return kind.named(id) + ": " + reason;
  }

  /** Returns whether an agent is not healthy. */
  public static boolean concerns(AgentInfo agent) {
    return of(agent).isPresent();
  }

  /** Returns what is wrong with an agent, if anything is. */
  private static Optional<HealthProblem> of(AgentInfo agent) {
    if (agent.status() == AgentStatus.ERROR) {
      String reason =
          "reported status ERROR" + agent.lastAction().map(action -> ": " + action).orElse("");
      return Optional.of(of(agent.agentId(), Severity.ERROR, reason));
    }
    if (agent.liveness() == Liveness.DEAD || agent.liveness() == Liveness.SUSPECT) {
      String reason = agent.liveness() + ": " + agent.evidence();
      Severity severity = agent.liveness() == Liveness.DEAD ? Severity.ERROR : Severity.WARNING;
      return Optional.of(of(agent.agentId(), severity, reason));
    }
    return Optional.empty();
  }

  private static HealthProblem of(String agent, Severity severity, String reason) {
    Origin origin = new Origin("", Set.of(agent), Set.of(), Optional.empty(), reason, "registry");
    return new HealthProblem(Kind.AGENT, severity, agent, reason, origin);
  }
}
