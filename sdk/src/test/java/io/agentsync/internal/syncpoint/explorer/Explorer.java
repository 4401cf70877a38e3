package io.agentsync.internal.syncpoint.explorer;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks the invariants in the states that a scenario can reach. */
final class Explorer {

  private static final int MOST_STATES = 20_000_000;

  private static final List<Invariant> INVARIANTS =
      List.of(
          new NoAgentPassesEarly(),
          new AllOrNothing(),
          new NumbersOnlyGrow(),
          new OnceAndInOrder(),
          new NothingIsMissed(),
          new RoundsAgree(),
          new TheLostAreGone(),
          new OpenIsNeverRemoved(),
          new NothingIsWrittenTwice(),
          new EveryWaitEnds(),
          new AllAgentsMeet());

  /** Without the history, late agents miss outcomes. Without the tombstone, numbers start again. */
  private static final List<Invariant> DESPITE_PRUNING =
      INVARIANTS.stream()
          .filter(it -> !(it instanceof NothingIsMissed || it instanceof NumbersOnlyGrow))
          .toList();

  private final List<Invariant> invariants;
  private final Scenario scenario;
  private final Ids ids = new Ids();
  private final Set<World.Key> seen = new HashSet<>();
  private final Frontier<World> ahead;
  private Optional<Exploration.Violation> violation = Optional.empty();
  private int rests;

  private Explorer(Scenario scenario, Frontier<World> ahead) {
    this.ahead = ahead;
    this.scenario = scenario;
    this.invariants = scenario.prunes() ? DESPITE_PRUNING : INVARIANTS;
  }

  static Exploration explore(Scenario scenario) {
    return new Explorer(scenario, Frontier.complete()).run();
  }

  /** Like {@link #explore}, but takes only a sample of a large scenario at the small size. */
  static Exploration exploreSized(Scenario scenario) {
    return new Explorer(scenario, Frontier.sized(15_000)).run();
  }

  private Exploration run() {
    long start = System.nanoTime();
    add(World.first(scenario));
    while (violation.isEmpty() && ahead.hasNext()) {
      expand(ahead.next());
      if (seen.size() > MOST_STATES) {
        throw new IllegalStateException(scenario.name() + " has no end");
      }
    }
    long millis = (System.nanoTime() - start) / 1_000_000;
    return new Exploration(scenario, seen.size(), rests, millis, violation);
  }

  private void expand(World world) {
    Moves moves = Moves.of(world);
    if (moves.atRest()) {
      rests++;
      invariants.forEach(invariant -> note(invariant, world, invariant.brokenAtRest(world)));
    }
    moves.next().forEach(this::add);
  }

  private void add(World world) {
    for (Event event : world.events) {
      invariants.forEach(invariant -> note(invariant, world, invariant.broken(world, event)));
      world.history = world.history.with(event);
    }
    if (seen.add(world.key(ids))) {
      ahead.add(world);
    }
  }

  private void note(Invariant invariant, World world, Optional<String> broken) {
    if (violation.isEmpty() && broken.isPresent()) {
      violation =
          Optional.of(
              new Exploration.Violation(
                  invariant.getClass().getSimpleName(), broken.get(), world.trail.lines()));
    }
  }
}
