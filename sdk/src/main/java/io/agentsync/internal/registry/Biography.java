package io.agentsync.internal.registry;

import io.agentsync.internal.registry.AgentState.Change;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Liveness;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What has become of an agent: its starts, and how each has ended. Statistics, health, jobs, the
 * diagnosis, teams and replays all read this, and add only their own thresholds.
 *
 * <p>The journals tell everything but the fate of a start that no record has ended. That start is
 * {@link Ending.Running} until {@link #with} adds what a probe has found. A biography goes back as
 * far as the journals that were read, so a waiting agent needs no archives.
 *
 * @param scope the job that owns the agent, or {@link Scope#NONE} if all runs share it; for a part
 *     from {@link #byRun}, its job or run
 * @param starts oldest first; empty if the agent was never registered
 */
public record Biography(String name, Scope scope, List<Start> starts) {

  /**
   * Reads the journals of an agent, oldest first.
   *
   * @param holders whether the process of a registration is running. It is asked only where the
   *     records cannot tell a handover from a restart.
   */
  public static Biography of(
      String name,
      Scope scope,
      List<AgentState> journals,
      Function<Registration, ProcessLife> holders) {
    return new Biography(name, scope, Starts.in(journals, holders));
  }

  /** Adds what a probe has found: the agent, or that it no longer counts as registered. */
  public Biography with(Optional<AgentInfo> probed) {
    if (registration().isEmpty()) {
      return this;
    }
    List<Start> all = new ArrayList<>(starts);
    all.set(all.size() - 1, latest().probed(latest().changes(), probed));
    return only(all);
  }

  /** Returns the same agent with only some of its starts. */
  public Biography only(List<Start> some) {
    return new Biography(name, scope, some);
  }

  /** Returns the biography at an earlier time. The order of the journal outranks the clocks. */
  public Biography asOf(Instant time) {
    List<Start> then = new ArrayList<>();
    for (Start start : starts) {
      List<Change> changes = start.changes();
      int known = 0;
      while (known < changes.size() && !changes.get(known).at().wall().isAfter(time)) {
        known++;
      }
      if (known < changes.size()
          || start.end().filter(it -> !it.at().wall().isAfter(time)).isEmpty()) {
        if (known > 0) {
          AgentInfo agent = changes.get(known - 1).held().infoAt(name, time, info());
          then.add(start.probed(changes.subList(0, known), Optional.of(agent)));
        }
        break;
      }
      then.add(start);
    }
    return only(then);
  }

  /** Divides the starts among the jobs or runs that they were made for. No part is empty. */
  public List<Biography> byRun() {
    Map<Scope, List<Start>> parts = new LinkedHashMap<>();
    for (Start start : starts) {
      Scope run = scope.isJob() ? scope : Scope.ofRun(start.run());
      parts.computeIfAbsent(run, _ -> new ArrayList<>()).add(start);
    }
    return parts.entrySet().stream()
        .map(it -> new Biography(name, it.getKey(), it.getValue()))
        .toList();
  }

  public boolean isEmpty() {
    return starts.isEmpty();
  }

  /** Returns the start that speaks for the agent, because a restart makes up for a failure. */
  public Start latest() {
    return starts.getLast();
  }

  public Optional<Start> latestIfAny() {
    return isEmpty() ? Optional.empty() : Optional.of(latest());
  }

  public Ending ending() {
    return latest().ending();
  }

  public Instant lastSign() {
    return latest().lastSign();
  }

  /** Returns the registration that no record has ended. */
  public Optional<Registration> registration() {
    return latestIfAny().filter(Start::current).map(Start::last);
  }

  /** Returns what a probe has found, if the agent is still registered. */
  public Optional<AgentInfo> info() {
    return latestIfAny().flatMap(Start::info);
  }

  /** Returns how many starts had begun by a time. */
  public int countBy(Instant time) {
    int low = 0;
    int high = starts.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (starts.get(middle).from().isAfter(time)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  /** Counts how often the agent has ended, and has been started again after a time. */
  public int restartsAfter(Instant time) {
    int restarts = 0;
    for (int i = Math.max(1, countBy(time)); i < starts.size(); i++) {
      restarts += starts.get(i - 1).ending() instanceof Ending.Replaced ? 0 : 1;
    }
    return restarts;
  }

  /** Counts how many of its last starts have ended in a death at work. */
  public int deathsInARow() {
    return (int)
        starts.reversed().stream()
            .takeWhile(it -> it.ending() instanceof Ending.Died died && died.isCrash())
            .count();
  }

  /** Returns whether it is silent only in that it has sent no heartbeat since its last record. */
  public boolean lacksOnlyHeartbeats() {
    AgentInfo agent = info().orElse(null);
    return agent != null
        && agent.liveness() == Liveness.SUSPECT
        && latest().last().sendsItsOwnHeartbeats()
        && latest().changes().stream().anyMatch(it -> it.at().wall().isAfter(agent.lastSeen()));
  }
}
