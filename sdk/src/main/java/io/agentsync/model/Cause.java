package io.agentsync.model;

import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Why agents wait, or have waited in vain. Causes that follow from another one are left out.
 *
 * @param kind its kind
 * @param severity how much it matters; {@link Severity#INFO} if all seems well
 * @param run the run; empty outside of runs
 * @param agents the agents that cause it, sorted; empty if none does
 * @param blocked the other agents that wait because of them, directly or not, sorted
 * @param syncIds the sync points at which these agents wait, sorted
 * @param syncId the sync point to look at first
 * @param since the first arrival there, or the end if the wait is over
 * @param over whether the wait has ended, and had failed
 * @param message the cause, as a sentence without a full stop
 * @param evidence the facts that prove it
 * @param waits the waits that it leads to, one sentence for each sync point, the nearest first
 * @param remedies what to do about it, the best way first
 */
public record Cause(
    CauseKind kind,
    Severity severity,
    Optional<String> run,
    Set<String> agents,
    Set<String> blocked,
    Set<String> syncIds,
    String syncId,
    Optional<Instant> since,
    boolean over,
    String message,
    String evidence,
    List<String> waits,
    List<Remedy> remedies) {

  private static final Set<CauseKind> CAREFUL =
      EnumSet.of(
          CauseKind.NEEDS_PERSON,
          CauseKind.SILENT,
          CauseKind.DIFFERENT_SETS,
          CauseKind.DAMAGED,
          CauseKind.OTHER_RUN,
          CauseKind.STOPPED);

  public Cause {
    agents = Names.sorted(agents);
    blocked = Names.sorted(blocked);
    syncIds = Names.sorted(syncIds);
    waits = List.copyOf(waits);
    remedies = List.copyOf(remedies);
  }

  /** Returns the same cause with other remedies. */
  public Cause with(List<Remedy> others) {
    return new Cause(
        kind, severity, run, agents, blocked, syncIds, syncId, since, over, message, evidence,
        waits, others);
  }

  /**
   * Returns two lines for a log: the cause with its evidence, and the next step. For a deadlock,
   * the second line has each way out, since only the user can tell which one is right.
   */
  public List<String> summary() {
    String chain = waits.size() > 1 ? "; " + String.join("; ", waits) : "";
    String next =
        remedies.stream()
            .limit(kind == CauseKind.DEADLOCK && !over ? remedies.size() : 1)
            .map(step -> step.advice() + " " + step.line())
            .collect(Collectors.joining("; "));
    return List.of("%s: %s%s.".formatted(message, evidence, chain), next.strip());
  }

  /** Returns whether it needs attention. */
  public boolean urgent() {
    return severity != Severity.INFO;
  }

  /** Returns whether the agents that cause it wait for each other. */
  public boolean circular() {
    return kind == CauseKind.DEADLOCK || kind == CauseKind.MISSPELT_SYNC_POINT;
  }

  /** Returns the number of agents that wait in vain, those that wait for each other included. */
  public int waiting() {
    return blocked.size() + (circular() ? agents.size() : 0);
  }

  /**
   * Returns the first remedy that is a command; empty if the wait is over, all seems well, or the
   * missing agent may only need an answer. An abort that prepares a change of the team is left out,
   * because it helps only if a person also corrects the agents.
   */
  public Optional<Remedy> fix() {
    return over || !urgent() || CAREFUL.contains(kind)
        ? Optional.empty()
        : remedies.stream()
            .filter(remedy -> !remedy.command().isEmpty() && !preparesNewTeam(remedy))
            .findFirst();
  }

  private boolean preparesNewTeam(Remedy remedy) {
    List<String> words = remedy.command();
    int subcommand = words.indexOf("--store") == 1 ? 3 : 1;
    return kind != CauseKind.MISSPELT_SYNC_POINT
        && words.size() > subcommand
        && words.get(subcommand).equals("abort");
  }

  /** Returns whether it concerns a sync point. */
  public boolean concerns(SyncStatus point) {
    return run.equals(point.run()) && syncIds.contains(point.syncId());
  }
}
