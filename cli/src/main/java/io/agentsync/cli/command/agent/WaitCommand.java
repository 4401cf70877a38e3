package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.DurationConverter;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.GenerationId;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.invocation.SuggestedCommand;
import io.agentsync.cli.live.ReceiptReader;
import io.agentsync.cli.render.JobAdvice;
import io.agentsync.cli.render.agent.GatherReport;
import io.agentsync.cli.render.agent.ResultView;
import io.agentsync.cli.render.agent.SyncReport;
import io.agentsync.cli.text.TimeText;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Gathered;
import io.agentsync.model.ReadOnlyStoreException;
import io.agentsync.model.SyncDiagnosis;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.UnknownSyncPointException;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitReport;
import io.agentsync.model.text.Text;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Waits for the outcome of a sync point without participating. */
@Command(
    name = "wait",
    aliases = "--wait",
    description = "Wait for the outcome of a sync point or gather without arriving.",
    footer =
        """
        If the latest generation has already ended, its outcome is returned immediately. To wait for
        the next one, give its number, as in ID#2. Without a number, a generation whose waiting agents
        have all died is skipped.
        Exits with 0 if the outcome is COMPLETED, PARTIAL or FORCED, and with 1 for any other outcome.
        Exits with 6 if the generation is still open when the timeout expires; you can then wait
        again. Interrupting the command does not affect the agents.

        For a gather, prints the same results and failures as `gather`, even after a cleanup.
        For a batch, the JSON also lists the inputs, masked and shortened as on the screens.
        After `reopen`, it waits for the latest attempt. Use ID#N for attempt N.
        """)
public final class WaitCommand extends Subcommand<ExitCode> {

  private static final Duration FOREVER = Duration.ofDays(3650);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  @Parameters(
      paramLabel = "ID",
      converter = GenerationId.Converter.class,
      description =
          "Sync point whose latest generation to wait for. Use ID#N for a specific generation,"
              + " even one that has already ended.")
  GenerationId id = new GenerationId("", 0);

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description =
          "Give up after DURATION (default: no limit). With a timeout, `wait` also waits"
              + " for a sync point, or the directory of a store, that does not exist yet.")
  Optional<Duration> timeout = Optional.empty();

  @Option(names = "--results-dir", paramLabel = "DIR", description = ResultsDirectory.HELP)
  Optional<Path> resultsDir = Optional.empty();

  private Optional<ResultsDirectory> directory = Optional.empty();

  /** The gather's state when it was first read; empty if the ID names a sync point. */
  private Optional<GatherStatus> gather = Optional.empty();

  private ShownNames names = ShownNames.STORED;

  public WaitCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    long began = System.nanoTime();
    Duration maxWait = timeout.orElse(FOREVER);
    Supplier<Duration> rest = () -> maxWait.minusNanos(System.nanoTime() - began);
    call.store().awaitDirectory(timeout.orElse(Duration.ZERO));
    try (AgentSynchronizer synchronizer = call.store().open();
        var _ = new ExitDelay()) {
      TimelyRead reads = new TimelyRead(synchronizer, rest);
      SyncStatus first =
          call.store()
              .ask(synchronizer, id.syncId(), () -> awaitFirstArrival(synchronizer, reads, rest));
      gather = reads.of(() -> synchronizer.gathers().status(id.syncId())).flatMap(found -> found);
      if (gather.isPresent() && call.scope().isJob()) {
        names = reads.of(() -> call.admin().reports().names(id.syncId())).orElse(names);
      }
      if (resultsDir.isPresent() && gather.isEmpty()) {
        throw CommandException.usage(
            "--results-dir needs a gather, but %s is a sync point; to get its payloads, use --json"
                .formatted(id.syncId()));
      }
      directory = resultsDir.map(it -> new ResultsDirectory(call, it));
      directory.ifPresent(ResultsDirectory::create);
      Optional<SyncResult> result;
      try {
        result =
            call.store()
                .ask(
                    synchronizer, id.syncId(), () -> awaitOutcome(synchronizer, first, rest.get()));
      } catch (ReadOnlyStoreException overdue) {
        call.messages().printError(overdue.reason() + ".");
        return reportOpen(synchronizer, reads, first, maxWait.minus(rest.get()));
      }
      Duration waited = maxWait.minus(rest.get());
      if (result.isPresent()) {
        ExitCode code =
            print(
                synchronizer,
                reads,
                SyncReport.of(
                    synchronizer.location(),
                    call.scope(),
                    Optional.empty(),
                    result.get(),
                    Optional.empty()),
                Optional.empty());
        if (!result.get().canceled() && result.get().generation() == first.generation()) {
          noteIfOld(first, maxWait.minus(rest.get()));
        }
        return code;
      }
      if (waited.compareTo(maxWait) < 0) {
        throw interrupted(id);
      }
      return reportOpen(synchronizer, reads, first, waited);
    }
  }

  /** Says if the outcome is from before this call, although the user may expect a new one. */
  private void noteIfOld(SyncStatus first, Duration waited) {
    Instant now = call.now();
    Instant ended = first.endedAt().orElse(now);
    if (!id.named() && gather.isEmpty() && ended.isBefore(now.minus(waited))) {
      call.messages()
          .printNote(
              Text.format(
                  "sync-diag: %s ended %s, before this call. To wait for the next generation: %s",
                  new GenerationId(id.syncId(), first.generation()),
                  TimeText.ago(ended, now),
                  call.command(
                      call.scope(),
                      "wait",
                      SuggestedCommand.shown(
                          new GenerationId(id.syncId(), first.generation() + 1).toString()))));
    }
  }

  /** Reports an open generation. If there is no time for a diagnosis, it is as it was at first. */
  private ExitCode reportOpen(
      AgentSynchronizer synchronizer, TimelyRead reads, SyncStatus first, Duration waited) {
    Optional<WaitDiagnosis> found = reads.of(() -> call.admin().reports().diagnose(id.syncId()));
    SyncDiagnosis diagnosis =
        found
            .map(it -> WaitReport.of(it, Optional.empty()).toSyncDiagnosis())
            .orElseGet(() -> new SyncDiagnosis(first, List.of(), List.of(), List.of(), List.of()));
    SyncStatus newest = diagnosis.status();
    // Without a number, only a generation that has died out leaves a wait without an outcome.
    boolean followed =
        gather.isEmpty() && newest.outcome().equals(Optional.of(SyncOutcome.ABORTED));
    long awaited = id.named() ? id.generation() : newest.generation() + (followed ? 1 : 0);
    return print(
        synchronizer,
        reads,
        awaited > newest.generation()
            ? SyncReport.notBegun(synchronizer.location(), call.scope(), newest, awaited, waited)
            : SyncReport.stillOpen(synchronizer.location(), call.scope(), diagnosis, waited),
        found);
  }

  /**
   * Prints the report of a sync point, or the same as {@code gather} does for a gather.
   *
   * @param open the diagnosis that the report of an open generation was made from
   */
  private ExitCode print(
      AgentSynchronizer synchronizer,
      TimelyRead reads,
      SyncReport report,
      Optional<WaitDiagnosis> open) {
    if (gather.isEmpty()) {
      return call.printOutcome(reads.withRound(report));
    }
    Instant now = call.time().now().wall();
    Optional<Gathered<Object>> ended =
        report.scope().isJob()
            ? call.admin().job().outcome(id.syncId(), report.generation())
            : synchronizer.gathers().result(id.syncId(), Object.class);
    GatherStatus status =
        ended
            .map(Gathered::status)
            .or(() -> synchronizer.gathers().status(id.syncId()))
            .orElse(gather.get());
    if (report.generation() != status.point().generation()) {
      return call.printOutcome(report);
    }
    GatherReport outcome =
        ended.isPresent()
            ? GatherReport.of(report.store(), report.scope(), Optional.empty(), ended.get(), now)
            : new GatherReport(
                report,
                status,
                List.of(),
                now,
                Map.of(),
                new ResultView.Whole(),
                ShownNames.STORED,
                Optional.empty(),
                List.of(),
                report.success());
    Optional<WaitDiagnosis> explained = open.filter(any -> ended.isEmpty());
    if (explained.isEmpty() && !status.failures().isEmpty()) {
      explained = call.admin().reports().explain(id.syncId(), report.generation());
    }
    return GatherOutput.print(call, outcome.naming(names, explained), directory);
  }

  /** Returns the latest generation. With {@code --timeout}, waits for the sync point to exist. */
  private SyncStatus awaitFirstArrival(
      AgentSynchronizer synchronizer, TimelyRead reads, Supplier<Duration> rest) {
    while (true) {
      try {
        return reads
            .of(() -> newest(synchronizer))
            .orElseThrow(() ->
                Thread.currentThread().isInterrupted()
                    ? interrupted(id)
                    : reads.tooSlow(id.syncId()));
      } catch (UnknownSyncPointException e) {
        Optional<Cancellation> canceled =
            call.scope().isJob()
                ? reads.of(new ReceiptReader(synchronizer)::cancellation).flatMap(found -> found)
                : Optional.empty();
        if (canceled.isPresent()) {
          throw new CommandException(
              ExitCode.FINDINGS,
              "%s It has no sync point or gather named \"%s\"."
                  .formatted(JobAdvice.canceled(canceled.get()), id.syncId()));
        }
        if (timeout.isEmpty()
            || rest.get().isNegative()
            || Thread.currentThread().isInterrupted()) {
          throw e;
        }
        LockSupport.parkNanos(Collections.min(List.of(PAUSE, rest.get())).toNanos());
      }
    }
  }

  private SyncStatus newest(AgentSynchronizer synchronizer) {
    try {
      return synchronizer.getSyncStatus(id.syncId());
    } catch (UnknownSyncPointException e) {
      // Only the diagnosis knows sync points that were cleaned up.
      return call.admin().reports().diagnose(id.syncId()).status();
    }
  }

  private Optional<SyncResult> awaitOutcome(
      AgentSynchronizer synchronizer, SyncStatus newest, Duration rest) {
    GenerationId meant = id.named() ? id : new GenerationId(id.syncId(), newest.generation());
    if (meant.generation() == newest.generation() && newest.open() && !newest.missing().isEmpty()) {
      call.messages()
          .printProgress(
              names
                  .show(WaitingNotice.text(id.toString(), newest.missing()).in(call.scope()))
                  .toString());
      call.variable(Invocation.AGENT_VARIABLE)
          .filter(agent -> gather.isEmpty() && newest.missing().contains(agent))
          .ifPresent(this::warnOfWaitingForItself);
    }
    Duration time =
        timeout
            .filter(Duration::isZero)
            .orElse(Duration.ofMillis(Math.max(0, rest.toMillis()) + 1));
    boolean follows = !id.named() && gather.isEmpty();
    Supplier<Optional<SyncResult>> waiting =
        () ->
            call.messages()
                .tellingCauses(id.syncId(), () -> await(synchronizer, meant, follows, time));
    String agent = call.variable(Invocation.AGENT_VARIABLE).orElse(null);
    return agent == null ? waiting.get() : call.admin().scriptWaits().waitingAs(agent, waiting);
  }

  /** Another process of the same agent may still arrive, so this is not an error. */
  private void warnOfWaitingForItself(String agent) {
    call.messages()
        .printError(
            Text.format(
                "%s is waiting for %s, and you are %s (from %s), but `wait` does not arrive, so %s may be waiting for itself. To arrive, use `%s` or `%s`. For the outcome of an earlier arrival, pass its generation, as in %s#N.",
                id.syncId(),
                agent,
                agent,
                Invocation.AGENT_VARIABLE,
                agent,
                call.command(call.scope(), "sync", id.syncId()),
                call.command(call.scope(), "arrive", id.syncId()),
                id.syncId()));
  }

  /**
   * Waits for an outcome; returns empty if there was none in time, or after an interrupt.
   *
   * @param follows whether to wait for the next generation if all agents of this one have died
   */
  static Optional<SyncResult> await(
      AgentSynchronizer synchronizer, GenerationId id, boolean follows, Duration timeout) {
    try {
      if (!id.named()) {
        return synchronizer.awaitSyncPoint(id.syncId(), timeout);
      }
      return follows
          ? InternalAccess.admin(synchronizer)
              .scriptWaits()
              .awaitFrom(id.syncId(), id.generation(), timeout)
          : synchronizer.awaitSyncPoint(id.syncId(), id.generation(), timeout);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  static CommandException interrupted(GenerationId id) {
    return new CommandException(ExitCode.INTERRUPTED, "interrupted while waiting at " + id);
  }
}
