package io.agentsync.cli.coding.mcp;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.cli.live.ReceiptReader;
import io.agentsync.cli.render.agent.JobReceipt;
import io.agentsync.internal.delivery.Courier;
import io.agentsync.internal.synchronizer.StoredGathers;
import io.agentsync.model.Delivery;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.StoreException;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The {@code deliver} tool, which hands in a worker's result or failure and waits for no one. */
record DeliverTool(
    AgentSynchronizer synchronizer,
    StoreAdmin admin,
    ClientAgents agents,
    UnaryOperator<Text> commands) {

  /** With the first and the last attempt, this stays below the minute that clients allow a call. */
  private static final Duration RETRY_TIME = Duration.ofSeconds(30);

  ToolAnswer call(ToolCall call) {
    ToolArguments arguments = call.arguments();
    String id = arguments.syncPoint();
    String worker = arguments.name("agent");
    Optional<Object> result = arguments.nonBlank("result");
    Optional<Object> failure = arguments.nonBlank("failure");
    // A success is final (G-5), so a misnamed argument must not deliver an empty one.
    if (result.isPresent() == failure.isPresent()) {
      throw new InvalidRequestException(
          "Nothing was delivered. Pass exactly one of `result` (if you succeeded) and `failure` (if you did not).");
    }
    StringBuilder notes = new StringBuilder(arguments.notes());
    StoredGathers gathers = admin.gathers();
    Courier courier =
        gathers
            .explicit(gathers.courier(id, worker, note -> notes.append(note).append('\n')))
            .within(RETRY_TIME);
    Delivery receipt;
    try {
      courier.retrying(() -> agents.register(worker, call, MeetTool.MAX_WAIT));
      receipt =
          result.isPresent()
              ? courier.deliver(result.get())
              : courier.fail(WorkerFailure.reported(arguments.text("failure")));
    } catch (StoreException e) {
      return ToolAnswer.failure(
          "%sYour delivery was not confirmed: %s. Keep your result, and call deliver again with the same arguments, which is safe. If that keeps failing, save the result in a file and tell your user."
              .formatted(arguments.notes(), e.getMessage()));
    }
    return new ToolAnswer(
        notes + text(receipt, result.isPresent()), Optional.empty(), !receipt.counts());
  }

  private String text(Delivery receipt, boolean success) {
    Optional<JobReceipt> late =
        new ReceiptReader(synchronizer).receipt(receipt).filter(JobReceipt::isOver);
    if (late.isPresent()) {
      return "Tell your user: " + commands.apply(late.get().message(!success)).toString();
    }
    return switch (receipt.status()) {
      case RECORDED ->
          "Your %s was delivered to %s. You do not have to wait for the lead."
              .formatted(success ? "result" : "failure", receipt.gatherId());
      case ALREADY_DELIVERED -> receipt.message() + " This call changed nothing.";
      case LATE -> receipt.message() + " No lead will get this delivery. " + afterTheEnd(receipt);
      case UNEXPECTED -> receipt.message() + " Tell your user, and do not guess another name.";
      case TOO_LARGE -> receipt.message();
    };
  }

  /** Outside a run, even the repetition of a delivery that has counted is late (G-7). */
  private String afterTheEnd(Delivery receipt) {
    boolean counted =
        synchronizer
            .gathers()
            .status(receipt.gatherId())
            .filter(status -> status.succeeded().contains(receipt.worker()))
            .isPresent();
    return counted
        ? "An earlier result of %s did count. Unless you were repeating that call, tell your user."
            .formatted(receipt.worker())
        : "Tell your user.";
  }
}
