package io.agentsync.internal.diagnosis.reason;

import io.agentsync.internal.diagnosis.reason.Traits.Trait;
import io.agentsync.internal.syncpoint.CauseFacts.Wait;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Names;
import io.agentsync.model.Severity;
import io.agentsync.model.text.Text;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A reason, with the agents that share it and the waits that it leads to.
 *
 * @param reason the reason, with the details of the first agent
 * @param more the number of further agents, whose names did not fit into the journal
 * @param waits the waits, the nearest first
 * @param gather the gather whose workers or leads the agents are
 * @param pool the thread pool in which the agents may be queued; an empty string if it has no name
 * @param foreign the other run in which the chain of waits begins
 * @param others the stored note on agents with other reasons, since a failed wait has only one
 *     cause
 * @param afterRestart what the first agent would do if it alone were restarted
 * @param firstPoint the sync point at which that agent may then begin again
 * @param behind a waiting script that has missed a generation
 */
public record RootCause(
    Reason reason,
    Set<String> agents,
    long more,
    List<Wait> waits,
    Optional<String> gather,
    Optional<String> pool,
    Optional<ForeignWaits> foreign,
    Optional<Text> others,
    AfterRestart afterRestart,
    Optional<String> firstPoint,
    Optional<Behind> behind) {

  /** Says how many of the first waits are in another run, or outside any run. */
  public record ForeignWaits(long count, Optional<String> run) {}

  /** A script, and the last generation that continued without it. */
  public record Behind(String agent, long generation) {}

  public RootCause {
    agents = Names.sorted(agents);
    waits = List.copyOf(waits);
  }

  public static RootCause of(Reason reason, Set<String> agents) {
    return new RootCause(
        reason,
        agents,
        0,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        AfterRestart.UNKNOWN,
        Optional.empty(),
        Optional.empty());
  }

  /** Merges the causes that share a reason, and keeps their order. */
  public static List<RootCause> grouped(Collection<RootCause> causes) {
    Map<Object, List<RootCause>> groups =
        causes.stream()
            .collect(
                Collectors.groupingBy(RootCause::key, LinkedHashMap::new, Collectors.toList()));
    List<RootCause> merged = new ArrayList<>();
    for (List<RootCause> same : groups.values()) {
      Set<String> agents = new HashSet<>();
      same.forEach(each -> agents.addAll(each.agents));
      merged.add(
          same.get(0).about(agents, same.size() == 1 ? same.get(0).waits : waitsOfAll(same)));
    }
    return merged;
  }

  /** Returns the chain of the first cause, with every agent that any of them misses at its end. */
  private static List<Wait> waitsOfAll(List<RootCause> causes) {
    List<Wait> chain = new ArrayList<>(causes.get(0).waits);
    if (!chain.isEmpty()) {
      Wait last = chain.remove(chain.size() - 1);
      Set<String> missing =
          causes.stream()
              .flatMap(it -> it.waits.stream())
              .filter(it -> it.syncId().equals(last.syncId()))
              .flatMap(it -> it.missing().stream())
              .collect(Collectors.toSet());
      chain.add(new Wait(last.syncId(), last.arrived(), missing));
    }
    return chain;
  }

  /** Returns the agents that are missing from the last wait only because of the earlier waits. */
  public Set<String> heldUp() {
    Set<String> found = new TreeSet<>();
    for (int i = 0; i < waits.size() - 1; i++) {
      found.addAll(waits.get(i).arrived());
    }
    found.removeIf(
        it -> agents.contains(it) || !waits.get(waits.size() - 1).missing().contains(it));
    return found;
  }

  public CauseKind kind() {
    return reason.kind();
  }

  public boolean is(Trait trait) {
    return reason.is(trait);
  }

  /** Returns a key that is equal for causes that one sentence can describe together. */
  public Object key() {
    return List.of(reason.getClass(), kind(), reason.key(), pool);
  }

  /** Returns a key that stays the same as long as there is nothing new to report. */
  public String identity(Severity severity) {
    return List.of(kind(), severity, agents, reason.news()).toString();
  }

  public RootCause because(Reason other) {
    return new RootCause(
        other,
        agents,
        more,
        waits,
        gather,
        pool,
        foreign,
        others,
        afterRestart,
        firstPoint,
        behind);
  }

  public RootCause about(Set<String> otherAgents, List<Wait> theirWaits) {
    return new RootCause(
        reason,
        otherAgents,
        more,
        theirWaits,
        gather,
        pool,
        foreign,
        others,
        afterRestart,
        firstPoint,
        behind);
  }

  public RootCause leadingTo(Wait next) {
    return about(agents, Stream.concat(waits.stream(), Stream.of(next)).toList());
  }

  /** Adds the wait that ended with this cause to the chain, unless it is there already. */
  public RootCause through(String syncId, Set<String> waiting) {
    Set<String> blocked = new HashSet<>(waiting);
    blocked.removeAll(agents);
    boolean known = waits.stream().anyMatch(it -> it.syncId().equals(syncId));
    return known || blocked.isEmpty() ? this : leadingTo(new Wait(syncId, blocked, agents));
  }

  /** Notes that the agents belong to a gather, unless the cause comes from another wait. */
  public RootCause inGather(String id) {
    return waits.isEmpty() && gather.isEmpty()
        ? new RootCause(
            reason,
            agents,
            more,
            waits,
            Optional.of(id),
            pool,
            foreign,
            others,
            afterRestart,
            firstPoint,
            behind)
        : this;
  }

  public RootCause inPool(Optional<String> name) {
    return new RootCause(
        reason,
        agents,
        more,
        waits,
        gather,
        name,
        foreign,
        others,
        afterRestart,
        firstPoint,
        behind);
  }

  /** Notes that the waits so far are in another run, unless a run is already noted. */
  public RootCause fromRun(Optional<String> run) {
    ForeignWaits first = foreign.orElse(new ForeignWaits(waits.size(), run));
    return new RootCause(
        reason,
        agents,
        more,
        waits,
        gather,
        pool,
        Optional.of(first),
        others,
        afterRestart,
        firstPoint,
        behind);
  }

  public RootCause withOthers(Optional<Text> note) {
    return new RootCause(
        reason, agents, more, waits, gather, pool, foreign, note, afterRestart, firstPoint, behind);
  }

  public RootCause with(AfterRestart next) {
    return new RootCause(
        reason, agents, more, waits, gather, pool, foreign, others, next, firstPoint, behind);
  }

  public RootCause mayBeginAgainAt(String syncId) {
    return new RootCause(
        reason,
        agents,
        more,
        waits,
        gather,
        pool,
        foreign,
        others,
        afterRestart,
        Optional.of(syncId),
        behind);
  }

  public RootCause with(Behind script) {
    return new RootCause(
        reason,
        agents,
        more,
        waits,
        gather,
        pool,
        foreign,
        others,
        afterRestart,
        firstPoint,
        Optional.of(script));
  }

  /** Returns whether the agents have only finished their rounds before a script that is behind. */
  public boolean isExplainedByLag() {
    return behind.isPresent() && reason instanceof EndedAgent.Left;
  }
}
