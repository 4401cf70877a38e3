package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.live.ReceiptReader;
import io.agentsync.cli.render.agent.DeliveryReport;
import io.agentsync.cli.render.agent.JobReceipt;
import io.agentsync.cli.runner.Redelivery;
import io.agentsync.cli.runner.SpooledText;
import io.agentsync.cli.runner.TextSource;
import io.agentsync.internal.delivery.Courier;
import io.agentsync.internal.synchronizer.StoredGathers;
import io.agentsync.model.Delivery;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.StoreException;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.text.Text;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Hands in a worker's result or failure from a shell. */
@Command(
    name = "deliver",
    aliases = "--deliver",
    description = "Hand in a worker's result to a gather, without waiting.",
    footer =
        """
        A worker may deliver before or after the lead has started `gather`. Its first result is
        final, and replaces any failure that it has delivered before. In a job on a directory or
        PostgreSQL, a result can have 16 MiB. Elsewhere, it must be smaller than 256 KiB.

        Exits with 0 if the delivery counts, even if it is a failure. Exits with 1 if the gather has
        already ended or has no room left, and with 3 if the lead did not ask for this worker.
        In a job, a result that comes after the end is stored, and counts after `resume`.

        Delivering the same result again is safe. A different result, or a failure after a result,
        is refused with exit code 2. It is only dropped, with a warning, under a `resume` that runs
        the program, or if the first result is from an earlier attempt.
        """)
public final class DeliverCommand extends Subcommand<ExitCode> {

  @Spec CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "ID", description = "Gather to deliver to.")
  String id = "";

  @Option(
      names = "--agent",
      paramLabel = "AGENT",
      description = "Name of the worker (default: $$AGENT_SYNC_AGENT).")
  Optional<String> agent = Optional.empty();

  @Option(
      names = "--payload",
      paramLabel = "JSON",
      description =
          "Result for the lead. Use @FILE to read it from a file, or - to read it from stdin."
              + " Without it, the worker succeeds without a result.")
  Optional<String> payload = Optional.empty();

  @Option(
      names = "--text-file",
      paramLabel = "FILE",
      description = "Deliver the UTF-8 text in FILE instead of JSON. Use - to read it from stdin.")
  Optional<String> textFile = Optional.empty();

  @Option(
      names = "--fail",
      paramLabel = "REASON",
      description = "Deliver a failure, so that the lead stops waiting for this worker.")
  Optional<String> failure = Optional.empty();

  public DeliverCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    String worker = call.agent(agent);
    if (failure.isPresent() && (payload.isPresent() || textFile.isPresent())) {
      throw CommandException.usage(
          "%s conflicts with --fail, because a failure has no result; use only one of them"
              .formatted(payload.isPresent() ? "--payload" : "--text-file"));
    }
    if (payload.isPresent() && textFile.isPresent()) {
      throw CommandException.usage(
          "--text-file conflicts with --payload, because a worker has one result; use only one of them");
    }
    Redelivery again = new Redelivery(call, id, worker);
    if (textFile.isPresent()) {
      return ExitCode.of(deliverText(worker, textFile.get(), again));
    }
    Optional<Object> result = payload.map(this::read);
    return ExitCode.of(handIn(worker, result, () -> redelivery(again, result)));
  }

  private Delivery deliverText(String worker, String name, Redelivery again) {
    Path file = call.directory().resolve(name);
    boolean stdin = name.equals("-");
    if (!stdin && (canBeReadAgain(file) || !Files.exists(file))) {
      return handIn(
          worker, readText(() -> TextSource.read(call, file, name)), () -> again.ofTextFile(file));
    }
    if (stdin && call.inputIsTerminal()) {
      throw CommandException.usage(
          "stdin is a terminal; pipe the text in, or use --text-file FILE");
    }
    try (InputStream in = stdin ? call.input() : new FileInputStream(file.toFile())) {
      return deliverStream(worker, in, again);
    } catch (IOException e) {
      throw CommandException.usage("--text-file %s: %s".formatted(name, e.getMessage()));
    }
  }

  private Delivery deliverStream(String worker, InputStream in, Redelivery again)
      throws IOException {
    SpooledText text = new SpooledText(call, "the input");
    boolean delivered = false;
    try {
      text.appendAll(in);
      Delivery delivery = handIn(worker, readText(text::read), () -> text.redelivery(again));
      delivered = delivery.status() == Delivery.Status.RECORDED;
      return delivery;
    } finally {
      text.settle(worker, delivered, call.console().out());
    }
  }

  /** Reads the text. If it is invalid, a lead that waits for this worker learns why. */
  private Optional<Object> readText(Supplier<Object> source) {
    try {
      return Optional.of(source.get());
    } catch (CommandException e) {
      RejectedArrivals.record(call, id, agent, String.valueOf(e.getMessage()));
      throw e;
    }
  }

  /** A name such as /dev/stdin means something else in the next process. */
  static boolean canBeReadAgain(Path file) {
    return Files.isRegularFile(file) && !file.startsWith("/dev");
  }

  private Delivery handIn(String worker, Optional<Object> result, Supplier<Text> redelivery) {
    try (AgentSynchronizer synchronizer = call.store().openOrCreate()) {
      call.admin().scriptWaits().recordArrivalsOf(worker);
      StoredGathers gathers = call.admin().gathers();
      Delivery delivery =
          deliver(
              gathers.explicit(gathers.courier(id, worker, call.messages()::printError)),
              result,
              redelivery);
      Optional<JobReceipt> job = new ReceiptReader(synchronizer).receipt(delivery);
      Text message = call.withStore(DeliveryReport.describe(delivery, failure.isPresent(), job));
      if (delivery.counts() || !call.forPeople()) {
        call.answers()
            .print(
                new DeliveryReport(
                    synchronizer.location(), synchronizer.run(), delivery, message, job),
                false);
      }
      if (!delivery.counts()) {
        call.messages().printTrouble(List.of(message));
      }
      return delivery;
    }
  }

  private Delivery deliver(Courier courier, Optional<Object> result, Supplier<Text> redelivery) {
    Runnable interrupted =
        () ->
            call.messages()
                .printError(
                    Text.of("interrupted before the delivery was confirmed. ", redelivery.get()));
    try (var _ = new ExitNotice(interrupted)) {
      return failure.isPresent()
          ? courier.fail(WorkerFailure.reported(failure.get()))
          : courier.deliver(result.orElse(null));
    } catch (StoreException e) {
      throw new CommandException(
          e instanceof StoreBusyException ? ExitCode.BUSY : ExitCode.STORE,
          e.getMessage() + ". ",
          redelivery.get());
    }
  }

  private Text redelivery(Redelivery again, Optional<Object> result) {
    if (result.isEmpty()) {
      return failure.map(again::ofFailure).orElseGet(again::withoutResult);
    }
    String given = payload.orElseThrow();
    if (given.startsWith("@") && !given.equals("@-")) {
      Path file = call.directory().resolve(given.substring(1));
      if (canBeReadAgain(file)) {
        return again.ofFile(file);
      }
    }
    return again.ofUnsaved(result.get());
  }

  /** Reads the payload. If it is invalid, a lead that waits for this worker learns why. */
  private Object read(String given) {
    PayloadSource source = PayloadSource.ofResult(call, given);
    try {
      return source.readWithHint(spec);
    } catch (CommandException e) {
      RejectedArrivals.record(call, id, agent, source.rejection());
      throw e;
    }
  }
}
