package io.agentsync.cli.health;

import io.agentsync.cli.health.Plot.Setting;
import io.agentsync.cli.health.Plot.Shape;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** A part of a {@link RandomStory} that chance alone would hardly ever produce. */
enum Episode {
  NONE,
  CRASH_LOOP,
  QUIET_TEAM,
  OVERDUE_WAIT,
  /** A failed wait is cleaned up while its culprit is still down. */
  EARLY_CLEANUP,
  /** A wait fails again after its all-clear. */
  REPEAT;

  /** Every other story has an episode, and they take turns, so that a few seeds have them all. */
  static Episode of(long seed) {
    return seed % 2 == 0 ? NONE : values()[1 + Math.floorMod(seed / 2, values().length - 1)];
  }

  boolean fits(Setting setting) {
    return switch (this) {
      case NONE, CRASH_LOOP -> true;
      case QUIET_TEAM -> setting.shape() == Shape.TEAM && setting.warns();
      case OVERDUE_WAIT -> setting.shape() != Shape.SERVICE;
      case EARLY_CLEANUP ->
          setting.shape() == Shape.BARRIER && !setting.inJob() && !setting.requiresAlive();
      case REPEAT -> setting.shape() == Shape.BARRIER;
    };
  }

  /**
   * Returns the steps. The story leaves out those that are impossible.
   *
   * @param crash how the unlucky agent crashes, such as "dies"
   */
  List<String> steps(Setting setting, String unlucky, String crash) {
    String other = setting.agents().get(setting.agents().indexOf(unlucky) == 0 ? 1 : 0);
    List<String> abort =
        List.of(
            other + " arrives",
            "sync-diag abort " + Site.BARRIER + setting.jobOption(),
            other + " starts");
    return switch (this) {
      case NONE -> List.of();
      case CRASH_LOOP ->
          Collections.nCopies(5, List.of(unlucky + " " + crash, unlucky + " starts")).stream()
              .flatMap(List::stream)
              .toList();
      case QUIET_TEAM -> List.of("work", "unwatched 70m");
      case OVERDUE_WAIT -> List.of(other + " arrives", "unwatched 70m");
      case EARLY_CLEANUP ->
          List.of(other + " arrives", unlucky + " " + crash, "look", Plot.ERROR_CLEANUP);
      case REPEAT ->
          Stream.of(abort, List.of("look", "work", "look"), abort).flatMap(List::stream).toList();
    };
  }
}
