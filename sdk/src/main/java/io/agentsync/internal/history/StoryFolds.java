package io.agentsync.internal.history;

import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.model.report.MemberChange;
import io.agentsync.model.report.Percentiles;
import io.agentsync.model.report.Story.Fold;
import io.agentsync.model.report.WaitStatus.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the runs of generations that the table of {@code explain} folds into one line each. It
 * keeps the latest wait, the longest of the {@link NotableWaits}, and every round in which the
 * members changed.
 *
 * <p>A wait at a phase can have hundreds of attempts, so only its first and last attempts are kept,
 * and those that an operator has repaired.
 *
 * <p>This class is not thread-safe.
 */
public final class StoryFolds {

  /** The help of {@code explain} states both figures. */
  private static final int SHORTEST_RUN = 5;

  private static final int MOST_NOTABLE = 10;

  private final List<Wait> waits = new ArrayList<>();

  /**
   * One generation.
   *
   * @param waited the length of its wait so far, including earlier attempts; empty while it is open
   */
  private record Attempt(
      long number, boolean failed, boolean repaired, Optional<Duration> waited) {}

  /** One generation or, at a phase, all attempts of one wait. */
  private record Wait(List<Attempt> attempts) {
    Attempt last() {
      return attempts.getLast();
    }

    Duration length() {
      return last().waited().orElse(Duration.ZERO);
    }

    boolean standsOut(Duration median) {
      return last().failed()
          || attempts.stream().anyMatch(Attempt::repaired)
          || NotableWaits.isSlow(length(), median);
    }

    void keepIn(Set<Long> kept) {
      kept.add(attempts.get(0).number());
      kept.add(last().number());
      attempts.stream().filter(Attempt::repaired).forEach(it -> kept.add(it.number()));
    }
  }

  /** Adds the next generation. One that was called off has not failed, and has no length. */
  public void add(Generation generation, Standing standing) {
    boolean continues =
        generation.asPhase().filter(PhaseAttempt::isRetry).isPresent()
            && !waits.isEmpty()
            && latest().last().number() == generation.number() - 1;
    if (!continues) {
      waits.add(new Wait(new ArrayList<>()));
    }
    Attempt attempt =
        new Attempt(
            generation.number(),
            !standing.calledOff() && NotableWaits.hasFailed(generation),
            NotableWaits.wasRepaired(generation),
            standing.calledOff() ? Optional.empty() : waited(generation));
    latest().attempts().add(attempt);
  }

  private Wait latest() {
    return waits.getLast();
  }

  /** A generation that everyone has given up no longer has a first arrival. */
  private static Optional<Duration> waited(Generation generation) {
    return generation
        .end()
        .flatMap(end ->
            generation
                .waitingSince()
                .map(since -> since.elapsedUntil(end.at()))
                .or(() -> longestGivenUp(generation)));
  }

  private static Optional<Duration> longestGivenUp(Generation generation) {
    return generation
        .givenUp()
        .flatMap(it -> it.waited().values().stream().max(Comparator.naturalOrder()));
  }

  /** Returns the folds, oldest first, given the changes of the members by generation. */
  public List<Fold> result(Map<Long, List<MemberChange>> changes) {
    Set<Long> kept = kept();
    for (int i = 0; i < waits.size(); i++) {
      for (MemberChange change : changes.getOrDefault(waits.get(i).last().number(), List.of())) {
        waits.get(i).keepIn(kept);
        // The guests may have gone at a later phase of the round before.
        if (change.kind() == MemberChange.Kind.GONE && i > 0) {
          waits.get(i - 1).keepIn(kept);
        }
      }
    }
    List<Fold> folds = new ArrayList<>();
    List<Attempt> run = new ArrayList<>();
    for (Wait wait : waits) {
      for (Attempt attempt : wait.attempts()) {
        boolean keep = kept.contains(attempt.number());
        // The generations of an unreadable journal are unknown, so no fold may claim them.
        boolean gap = !run.isEmpty() && run.getLast().number() != attempt.number() - 1;
        if (keep || gap) {
          if (run.size() >= SHORTEST_RUN) {
            folds.add(fold(run));
          }
          run.clear();
        }
        if (!keep) {
          run.add(attempt);
        }
      }
    }
    return folds;
  }

  private static Fold fold(List<Attempt> run) {
    long failed = run.stream().filter(Attempt::failed).count();
    return new Fold(run.getFirst().number(), run.getLast().number(), failed);
  }

  private Set<Long> kept() {
    Duration median =
        Percentiles.median(waits.stream().flatMap(it -> it.last().waited().stream()).toList());
    Set<Long> kept = new HashSet<>();
    waits.stream()
        .filter(it -> it.standsOut(median))
        .sorted(
            Comparator.comparing(Wait::length)
                .thenComparingLong(it -> it.last().number())
                .reversed())
        .limit(MOST_NOTABLE)
        .forEach(it -> it.keepIn(kept));
    if (!waits.isEmpty()) {
      latest().keepIn(kept);
    }
    return kept;
  }
}
