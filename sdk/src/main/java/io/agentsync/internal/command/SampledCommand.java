package io.agentsync.internal.command;

import io.agentsync.internal.diagnosis.rules.LastStall;
import io.agentsync.internal.follow.ActivityLog;
import io.agentsync.internal.machine.ProcessProbe;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.sampling.CommandSampler;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.journal.JournalName;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.QuietCommand;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Records what the command of an agent of this process is doing, so that a diagnosis can show it.
 */
public final class SampledCommand {

  private final StoreHandle handle;
  private final JournalName worker;
  private final Process command;
  private final TimeSource time;
  private final BooleanSupplier stopping;
  private volatile Optional<ActivitySample> last = Optional.empty();

  @SuppressWarnings("exports")
  public SampledCommand(
      StoreHandle handle,
      TimeSource time,
      JournalName worker,
      Process command,
      BooleanSupplier stopping) {
    this.handle = handle;
    this.time = time;
    this.stopping = stopping;
    this.worker = worker;
    this.command = command;
    if (handle.sampling()) {
      new CommandSampler(ProcessProbe.ofPlatform(), command.pid(), time, new HeldWorker())
          .start(command::isAlive);
    }
  }

  /** Says what the command is waiting for at this moment, as in {@code sleep is sleeping}. */
  public Optional<String> whereBlocked() {
    return handle.sampling()
        ? LastStall.describe(CommandSampler.blockedNow(ProcessProbe.ofPlatform(), command.pid()))
        : Optional.empty();
  }

  /** Returns the command, which is being stopped now, if its last sample shows no progress. */
  public Optional<QuietCommand> ifQuiet() {
    return last.flatMap(it -> LastStall.quietCommand(worker.id(), it, time.now().wall()));
  }

  /** This process holds the worker, so the store need not be read. */
  private final class HeldWorker implements CommandSampler.Target {

    private Optional<Registration> registration() {
      return handle.present().flatMap(session -> session.agents().held().registration(worker));
    }

    @Override
    public Optional<Instant> lastHeartbeat() {
      return registration().map(it -> it.lastSeen().wall());
    }

    @Override
    public boolean hasSample() {
      return true;
    }

    @Override
    public void write(ActivitySample sample) {
      // What a command does in answer to a signal must not replace what it was doing before.
      if (stopping.getAsBoolean()) {
        return;
      }
      last = Optional.of(sample);
      ActivityLog log = handle.session().activityLog();
      registration().ifPresent(it -> log.write(worker, it.since().wall(), sample));
      // The sampler decides what is repeated.
      log.forget(worker);
    }
  }
}
