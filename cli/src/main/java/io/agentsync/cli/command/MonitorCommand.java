package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.live.CauseNotifier;
import io.agentsync.cli.live.LineLoop;
import io.agentsync.cli.live.MonitorLimits;
import io.agentsync.cli.live.PollInterval;
import io.agentsync.cli.live.PollingThread;
import io.agentsync.cli.live.ScreenLoop;
import io.agentsync.cli.live.StorePoller;
import io.agentsync.cli.monitor.MonitorEnd;
import io.agentsync.cli.monitor.MonitorNotice;
import io.agentsync.cli.monitor.PollResult;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows changes in a store as they happen. */
@Command(
    name = "monitor",
    aliases = "--monitor",
    description = "Show changes as they happen.",
    footer = {
      "",
      "On a terminal it uses the whole screen. Keys: q quits, p pauses, s sorts, f",
      "filters by id, c copies the command that helps, arrows and Enter show",
      "details, ? shows help.",
      "In a pipe, or with TERM=dumb, it prints the current state, then one line per",
      "change and one after each read of the store (-q: changes only).",
      "It never changes the store."
    })
final class MonitorCommand extends Mode<ExitCode> {

  private static final Duration SHORTEST = Duration.ofMillis(100);

  /** What to report once the terminal is free. */
  private final Queue<String> afterScreen = new ConcurrentLinkedQueue<>();

  @Option(
      names = "--interval",
      paramLabel = "D",
      converter = DurationConverter.class,
      description = "Time between two reads of the store (default: 1s, or 2s if reading is slow).")
  Optional<Duration> interval = Optional.empty();

  @Option(
      names = "--count",
      paramLabel = "N",
      description = "Number of reads before exit (default: unlimited).")
  Optional<Integer> count = Optional.empty();

  @Option(
      names = "--monitor-duration",
      paramLabel = "SECONDS",
      converter = DurationConverter.class,
      description = "Running time before exit (default: unlimited).")
  Optional<Duration> duration = Optional.empty();

  @Option(
      names = "--notify",
      paramLabel = "COMMAND",
      description =
          "Shell command to run once for each new cause that needs attention. It finds the cause in"
              + " $$CAUSE, and more in $$CAUSE_KIND, $$CAUSE_AGENTS, $$CAUSE_SYNC_POINTS and"
              + " $$CAUSE_REMEDY.")
  Optional<String> notify = Optional.empty();

  MonitorCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() throws IOException {
    call.requireReader();
    if (interval.filter(often -> often.compareTo(SHORTEST) < 0).isPresent()) {
      throw CommandException.usage("--interval needs 100ms or more");
    }
    if (call.hasOutfile()) {
      throw CommandException.usage(
          "monitor has no single answer for --outfile; redirect its output");
    }
    if (count.filter(most -> most < 1).isPresent()) {
      throw CommandException.usage("--count needs a number of 1 or more");
    }
    if (duration.filter(Duration::isZero).isPresent()) {
      throw CommandException.usage("--monitor-duration needs a length above 0");
    }
    try (AgentSynchronizer synchronizer = call.open();
        PollingThread polling =
            PollingThread.start(
                new StorePoller(
                    synchronizer, call::openRun, call.time(), listener(synchronizer.location())),
                new PollInterval(interval))) {
      return code(run(polling, synchronizer.location()));
    } finally {
      afterScreen.forEach(call::printError);
    }
  }

  private Consumer<PollResult> listener(String store) {
    return notify
        .<Consumer<PollResult>>map(
            command ->
                new CauseNotifier(
                        command,
                        store,
                        call.hasScreen(),
                        call.hasScreen() ? afterScreen::add : call::printError)
                    ::accept)
        .orElse(result -> {});
  }

  private MonitorEnd run(PollingThread polling, String store) throws IOException {
    MonitorLimits limits = new MonitorLimits(count, duration);
    if (call.hasScreen()) {
      Optional<MonitorEnd> end =
          new ScreenLoop(polling, limits, call.time(), call.style(), store).run(call.charset());
      if (end.isPresent()) {
        printLast(end.get());
        return end.get();
      }
    }
    return new LineLoop(polling, limits, call.time(), !call.quiet(), call::print).run(store);
  }

  /** Repeats the final counts: the full screen has been cleared. */
  private void printLast(MonitorEnd end) {
    boolean byItself =
        end.cause() == MonitorEnd.Cause.QUIT || end.cause() == MonitorEnd.Cause.REACHED;
    if (byItself && !call.quiet()) {
      end.state()
          .seen()
          .ifPresent(last -> call.print(MonitorNotice.polled(end.state(), last.at())));
    }
  }

  private static ExitCode code(MonitorEnd end) {
    return switch (end.cause()) {
      case QUIT -> ExitCode.DONE;
      case REACHED -> end.state().troubled() ? ExitCode.STORE : ExitCode.DONE;
      case INTERRUPTED -> ExitCode.INTERRUPTED;
      case TERMINATED -> ExitCode.TERMINATED;
    };
  }
}
