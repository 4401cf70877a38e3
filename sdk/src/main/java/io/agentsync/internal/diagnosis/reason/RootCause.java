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
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A reason, with the agents that share it and the waits that it leads to.
 *
 * @param reason the reason, with the details of the first agent
 * @param more the number of further agents, whose names did not fit into the journal
 * @param waits the waits, the nearest first
 * @param gather the gather whose workers or leads the agents are
 * @param foreign the other run in which the chain of waits begins
 * @param others the stored note on agents with other reasons, since a failed wait has only one
 *     cause
 * @param afterRestart what the first agent would do if it alone were restarted
 * @param firstPoint the sync point at which that agent may then begin again
 * @param hint the guess that a rule has added, if the reason has none
 * @param failures the note on the missing agents' own failures, if the reason is something else
 * @param style how the agents that have to change are written
 * @param together whether the agents run under {@code Agents.executeAll}
 * @param earlierPass a pass after which the agents may not expect to meet at the sync point again
 * @param createdByWaiter whether a waiting process has created agents with these names
 * @param guests whether the agents are guests of the team that is waiting for them. This is not
 *     stored.
 */
public record RootCause(
    Reason reason,
    Set<String> agents,
    long more,
    List<Wait> waits,
    Optional<String> gather,
    Optional<ForeignWaits> foreign,
    Optional<Text> others,
    AfterRestart afterRestart,
    Optional<String> firstPoint,
    Optional<Guess> hint,
    Optional<Text> failures,
    Style style,
    boolean together,
    Optional<EarlierPass> earlierPass,
    boolean createdByWaiter,
    boolean guests) {

  /** Says how many of the first waits are in another run, or outside any run. */
  public record ForeignWaits(long count, Optional<String> run) {}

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
        AfterRestart.UNKNOWN,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Style.UNKNOWN,
        false,
        Optional.empty(),
        false,
        false);
  }

  /** Merges the causes that share a reason, and keeps their order. */
  public static List<RootCause> grouped(Collection<RootCause> causes) {
    Map<Object, List<RootCause>> groups =
        causes.stream()
            .collect(
                Collectors.groupingBy(
                    it -> List.of(it.key(), it.together), LinkedHashMap::new, Collectors.toList()));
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
      Wait last = chain.removeLast();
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
    found.removeIf(it -> agents.contains(it) || !waits.getLast().missing().contains(it));
    return found;
  }

  public CauseKind kind() {
    return reason.kind();
  }

  /** Returns the only claim of this cause that no record proves. */
  public Optional<Guess> guess() {
    return hint.or(() -> reason.traits().guess());
  }

  public boolean is(Trait trait) {
    return reason.is(trait);
  }

  /** Returns a key that is equal for causes that one sentence can describe together. */
  public Object key() {
    return List.of(
        reason.getClass(),
        kind(),
        reason.key(),
        earlierPass,
        createdByWaiter,
        guests,
        hint.filter(it -> it.kind() != Guess.Kind.PASSED_ON));
  }

  /** Returns a key that stays the same as long as there is nothing new to report. */
  public String identity(Severity severity) {
    return List.of(kind(), severity, agents, reason.news(), failures.isPresent()).toString();
  }

  public RootCause because(Reason other) {
    return edit(it -> it.reason = other);
  }

  public RootCause about(Set<String> otherAgents, List<Wait> theirWaits) {
    return edit(it -> it.agents = otherAgents).edit(it -> it.waits = theirWaits);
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
    return waits.isEmpty() && gather.isEmpty() ? edit(it -> it.gather = Optional.of(id)) : this;
  }

  /** Adds a guess, unless there is one already. That an agent was not started is the weakest. */
  public RootCause hinting(Guess added) {
    boolean free = guess().filter(it -> it.kind() != Guess.Kind.NOT_STARTED).isEmpty();
    return free ? edit(it -> it.hint = Optional.of(added)) : this;
  }

  /** Notes that the waits so far are in another run, unless a run is already noted. */
  public RootCause fromRun(Optional<String> run) {
    return edit(
        it -> it.foreign = foreign.or(() -> Optional.of(new ForeignWaits(waits.size(), run))));
  }

  public RootCause withOthers(Optional<Text> note) {
    return edit(it -> it.others = note);
  }

  public RootCause withFailures(Optional<Text> note) {
    return edit(it -> it.failures = note);
  }

  /** Replaces the note on the failures in an earlier wait, and drops the guess about them. */
  public RootCause withOnlyFailure(Text note) {
    return withFailures(Optional.of(note))
        .edit(it -> it.hint = hint.filter(its -> its.kind() != Guess.Kind.PASSED_ON));
  }

  public RootCause with(AfterRestart next) {
    return edit(it -> it.afterRestart = next);
  }

  public RootCause mayBeginAgainAt(String syncId) {
    return edit(it -> it.firstPoint = Optional.of(syncId));
  }

  public RootCause with(EarlierPass pass) {
    return edit(it -> it.earlierPass = Optional.of(pass));
  }

  public RootCause asCreatedByWaiter() {
    return edit(it -> it.createdByWaiter = true);
  }

  public RootCause with(Style written) {
    return edit(it -> it.style = written);
  }

  /** Notes that the agents run under {@code Agents.executeAll}, if each of them passes a test. */
  public RootCause togetherIf(Predicate<String> isExecutedTogether) {
    boolean all = !agents.isEmpty() && agents.stream().allMatch(isExecutedTogether);
    return all ? edit(it -> it.together = true) : this;
  }

  /** Notes that the agents are guests, if each of them passes a test. */
  public RootCause guestsIf(Predicate<String> isGuest) {
    boolean all = !agents.isEmpty() && agents.stream().allMatch(isGuest);
    return all ? edit(it -> it.guests = true) : this;
  }

  /**
   * Returns whether the agents are guests that have ended cleanly, and that a running team will
   * drop.
   */
  public boolean isDepartureOfGuests() {
    return guests && reason instanceof EndedAgent.Left && afterRestart != AfterRestart.WAITS_ALONE;
  }

  private RootCause edit(Consumer<Draft> change) {
    Draft it = new Draft();
    change.accept(it);
    return new RootCause(
        it.reason,
        it.agents,
        more,
        it.waits,
        it.gather,
        it.foreign,
        it.others,
        it.afterRestart,
        it.firstPoint,
        it.hint,
        it.failures,
        it.style,
        it.together,
        it.earlierPass,
        it.createdByWaiter,
        it.guests);
  }

  private final class Draft {
    Reason reason = reason();
    Set<String> agents = agents();
    List<Wait> waits = waits();
    Optional<String> gather = gather();
    Optional<ForeignWaits> foreign = foreign();
    Optional<Text> others = others();
    AfterRestart afterRestart = afterRestart();
    Optional<String> firstPoint = firstPoint();
    Optional<Guess> hint = hint();
    Optional<Text> failures = failures();
    Style style = style();
    boolean together = together();
    Optional<EarlierPass> earlierPass = earlierPass();
    boolean createdByWaiter = createdByWaiter();
    boolean guests = guests();
  }
}
