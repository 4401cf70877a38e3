package io.agentsync.internal.syncpoint.explorer;

import java.util.List;
import java.util.Set;

/**
 * The processes that take part, and what may go wrong.
 *
 * @param variant the protocol that the processes follow
 * @param timeouts whether an open generation may be overdue at any moment
 * @param crashes how many processes may be killed, or agents executed again
 * @param cancels how many calls may be given up
 * @param losses how many arrivals may be delayed on their way to the journal, or get lost
 * @param victims the processes that may be killed, give up or be delayed; all if empty
 * @param fine whether to explore also between steps that no other process can tell apart
 * @param meets whether every generation has to complete
 * @param inRun whether the sync point is in a run, where a restarted agent repeats its steps
 * @param lost whether agents are registered, so that killed ones can be found to be lost
 */
record Scenario(
    String name,
    List<Part> parts,
    Variant variant,
    boolean timeouts,
    int crashes,
    int cancels,
    int losses,
    Set<String> victims,
    boolean fine,
    boolean meets,
    boolean inRun,
    boolean lost) {

  static Scenario of(String name, Part... parts) {
    return new Scenario(
        name, List.of(parts), Variant.REAL, false, 0, 0, 0, Set.of(), false, false, false, false);
  }

  Scenario with(Variant other) {
    return new Scenario(
        name + " " + other,
        parts,
        other,
        timeouts,
        crashes,
        cancels,
        losses,
        victims,
        fine,
        meets,
        inRun,
        lost);
  }

  Scenario withTimeouts() {
    return new Scenario(
        name, parts, variant, true, crashes, cancels, losses, victims, fine, meets, inRun, lost);
  }

  Scenario withCrash(String... whom) {
    return new Scenario(
        name, parts, variant, timeouts, 1, cancels, losses, Set.of(whom), fine, meets, inRun, lost);
  }

  Scenario withCancel(String... whom) {
    return new Scenario(
        name, parts, variant, timeouts, crashes, 1, losses, Set.of(whom), fine, meets, inRun, lost);
  }

  Scenario withLoss(String... whom) {
    return new Scenario(
        name,
        parts,
        variant,
        timeouts,
        crashes,
        cancels,
        1,
        Set.of(whom),
        fine,
        meets,
        inRun,
        lost);
  }

  Scenario whereAllAgentsMeet() {
    return new Scenario(
        name, parts, variant, timeouts, crashes, cancels, losses, victims, fine, true, inRun, lost);
  }

  Scenario finely() {
    return new Scenario(
        name + " finely",
        parts,
        variant,
        timeouts,
        crashes,
        cancels,
        losses,
        victims,
        true,
        meets,
        inRun,
        lost);
  }

  /** Lets a process be killed, and the waiting ones find that out. */
  Scenario withLostAgent(String... whom) {
    return new Scenario(
        name, parts, variant, timeouts, 1, cancels, losses, Set.of(whom), fine, meets, inRun, true);
  }

  Scenario inOneRun() {
    return new Scenario(
        name, parts, variant, timeouts, crashes, cancels, losses, victims, fine, meets, true, lost);
  }

  /**
   * Returns whether the next step of a process may follow its last one at once, which saves states.
   * Without removals, nothing that the step looks at can have changed. With removals, a process
   * reads an archived journal again before it leaves it; and a journal is stale from its creation,
   * or never.
   */
  boolean oneStepWithTheNext(Actor actor, ModelStore shelf) {
    return switch (actor.at) {
      case TOMB -> !moves();
      case AGAIN, DOUBT -> !moves() || !fine;
      case READ_OPENED, FIRST -> !fine && moves();
      case STANDS -> actor.holdsNothing() || (!moves() && !endsWhatItFinds(actor));
      case CHECK -> (!moves() || !fine) && !endsWhatItFinds(actor);
      case LAST -> !fine;
      case CLOSED ->
          !fine && !actor.holdsNothing() && shelf.tape(actor.held).fold().removed().isPresent();
      default -> false;
    };
  }

  /** Returns whether a process can find now that a deadline has passed. */
  boolean endsOverdue(Actor actor) {
    return timeouts
        && Timeouts.possible(actor)
        && (actor.at == Stage.WAIT || endsWhatItFinds(actor));
  }

  /** Saves states: waiting processes do this anyway, unless all of them have been killed. */
  private boolean endsWhatItFinds(Actor actor) {
    return timeouts && (fine || crashes > 0) && Timeouts.possible(actor);
  }

  /** Returns whether journals are ever archived. */
  boolean moves() {
    return parts.stream().anyMatch(Part::removes);
  }

  boolean mayHit(Actor actor) {
    return victims.isEmpty() || victims.contains(actor.part.name());
  }

  /** Returns whether the history and the tombstone are ever deleted. */
  boolean prunes() {
    return parts.stream().anyMatch(part -> part.kind() == Part.Kind.PRUNE);
  }
}
