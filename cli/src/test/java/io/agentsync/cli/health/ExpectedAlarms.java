package io.agentsync.cli.health;

import static io.agentsync.cli.health.Plot.MINUTE;
import static io.agentsync.cli.health.Plot.TIMEOUT;

import io.agentsync.cli.health.Plot.Actor;
import io.agentsync.cli.health.Plot.Shape;
import io.agentsync.cli.health.Plot.State;
import java.util.ArrayList;
import java.util.List;

/** What raises an alarm at the current step of a story, according to the monitoring guide. */
record ExpectedAlarms(Plot plot) {

  private static final long WARN_AFTER = 30 * MINUTE;

  /** Within this time of a threshold, either verdict is right. */
  private static final long MARGIN = 25;

  /**
   * Something that has to raise an alarm.
   *
   * @param agent who is to blame, or an empty string for a wait or the whole team
   * @param error what the agent has thrown, or an empty string
   */
  record Fault(String what, String agent, String error, long since) {}

  /** Returns what has to raise an alarm now. */
  List<Fault> faults(boolean withOptions) {
    List<Fault> faults = new ArrayList<>();
    if (plot.canceled) {
      return faults;
    }
    plot.actors.forEach(
        (name, it) -> {
          boolean missed =
              (withOptions && plot.setting.requiresAlive())
                  || (plot.hasLasted(plot.waitingSince, MINUTE + MARGIN) && !it.leftArrival);
          if (it.state == State.HUNG
              || (it.state.isCrash()
                  && !it.dismissed
                  && !KnownExceptions.waitAnswersFor(plot.setting, it.missedAWait))) {
            faults.add(new Fault(it.state.name(), name, it.error, it.since));
          } else if (it.state == State.STOPPED
              && !it.dismissed
              && missed
              && plot.hasLasted(it.since, MINUTE + MARGIN)) {
            faults.add(new Fault("missing", name, "", it.since));
          } else if (it.state.isRunning() && recent(it.crashes, 10 * MINUTE - 2 * MARGIN) >= 5) {
            faults.add(new Fault("crash loop", name, "", it.crashes.get(0)));
          }
        });
    if (plot.failedAt >= 0 && plot.lastProgress <= plot.failedAt - 1) {
      faults.add(new Fault("failed wait", "", "", plot.failedAt));
    }
    if (plot.hasLasted(plot.waitingSince, TIMEOUT + MARGIN)
        && plot.in(State.STOPPED).isEmpty()
        && !plot.phaseHadTrouble) {
      faults.add(new Fault("timeout", "", "", plot.waitingSince));
    }
    if (withOptions
        && plot.setting.warns()
        && plot.isWorkingTeam()
        && plot.hasLasted(quietSince(), WARN_AFTER + MARGIN)) {
      faults.add(new Fault("quiet team", "", "", plot.lastProgress));
    }
    return faults;
  }

  /** Returns whether there is anything that could justify an alarm. */
  boolean mayAlarm() {
    long limit = (plot.setting.warns() ? WARN_AFTER : TIMEOUT / 2) - MARGIN;
    boolean quiet =
        plot.setting.warns()
            && plot.setting.shape() == Shape.TEAM
            && !plot.running().isEmpty()
            && plot.hasLasted(quietSince(), limit);
    return !plot.canceled
        && (plot.phaseHadTrouble
            || quiet
            || plot.hasLasted(plot.firstArrival, limit)
            || plot.actors.values().stream().anyMatch(this::mayAlarm));
  }

  /** Returns whether an agent holds up a wait for a minute, after enough steps to know its pace. */
  boolean mayPauseUnusually(Actor it) {
    // Its start counts as the first of the five steps.
    return plot.firstArrival >= 0
        && it.state == State.WORKING
        && it.steps >= 4
        && plot.hasLasted(it.since, MINUTE - MARGIN);
  }

  boolean mayAlarm(Actor it) {
    if (mayPauseUnusually(it)) {
      return true;
    }
    if (recent(it.endings, 10 * MINUTE + MARGIN) >= 5
        && (plot.setting.requiresAlive() || !it.crashes.isEmpty())) {
      return true;
    }
    if (plot.firstArrival >= 0
        && it.endings.stream().filter(at -> at >= plot.firstArrival).count() >= 3) {
      // It keeps exiting without arriving.
      return true;
    }
    boolean missed = plot.setting.requiresAlive() || plot.firstArrival >= 0;
    return switch (it.state) {
      case WORKING, WAITING ->
          plot.setting.warns() && plot.hasLasted(it.announcedUntil, WARN_AFTER - MARGIN);
      case HUNG -> true;
      case FAILED, DIED, PASSED_ON -> !it.dismissed || missed || plot.setting.inJob();
      case STOPPED, RETURNED ->
          (missed && (it.dismissed || plot.hasLasted(it.since, MINUTE - MARGIN)))
              || (it.state == State.STOPPED && KnownExceptions.stopIsFailure(plot.setting));
    };
  }

  private long quietSince() {
    return plot.actors.values().stream()
        .mapToLong(it -> it.announcedUntil)
        .reduce(plot.lastProgress, Math::max);
  }

  private long recent(List<Long> times, long window) {
    return times.stream().filter(it -> !plot.hasLasted(it, window)).count();
  }
}
