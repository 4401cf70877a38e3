package io.agentsync.cli.live;

import io.agentsync.cli.monitor.MonitorEnd;
import io.agentsync.cli.monitor.MonitorNotice;
import io.agentsync.cli.monitor.MonitorState;
import io.agentsync.cli.monitor.PollResult;
import io.agentsync.cli.render.Report;
import io.agentsync.model.Moment;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs the monitor in a pipe or file, one line per change.
 *
 * @param verbose whether to name the store, and to print a line after each read
 * @param out prints a report; throws if the pipe is closed
 */
public record LineLoop(
    PollingThread polling,
    MonitorLimits limits,
    TimeSource time,
    boolean verbose,
    boolean forPeople,
    Consumer<Report> out) {

  /** Runs until a limit is reached. */
  public MonitorEnd run(String store) {
    MonitorState state = MonitorState.of(store);
    Moment began = time.now();
    if (verbose) {
      out.accept(MonitorNotice.started(began.wall(), store));
    }
    int polls = 0;
    try {
      while (true) {
        Duration left = limits.left(began, time.now());
        if (left.isNegative() || left.isZero() || limits.reached(polls)) {
          return new MonitorEnd(MonitorEnd.Cause.REACHED, state);
        }
        Optional<PollResult> result = polling.next(left);
        if (result.isPresent()) {
          MonitorState before = state;
          state = state.take(result.get());
          if (forPeople && (polls == 0 || !before.downMembers().containsAll(state.downMembers()))) {
            MonitorNotice.teams(state, result.get().at()).forEach(out);
          }
          (forPeople ? state.shownChanges() : state.changes()).forEach(out);
          if (forPeople) {
            MonitorNotice.verdict(before, state, result.get().at()).ifPresent(out);
          }
          if (verbose) {
            out.accept(MonitorNotice.polled(state, result.get().at()));
          }
          polls++;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new MonitorEnd(MonitorEnd.Cause.INTERRUPTED, state);
    }
  }
}
