package io.agentsync.cli.render.agent;

import io.agentsync.cli.render.JobAdvice;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.model.Delivery;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.text.Text;
import java.util.Optional;

/**
 * A worker's receipt in a job, with the state of the job just afterward.
 *
 * @param gather empty if there is none, or it could not be read
 * @param expired whether a cleanup has deleted the gather (JOB-8)
 */
public record JobReceipt(
    String job,
    Delivery delivery,
    Optional<GatherStatus> gather,
    boolean expired,
    Optional<Cancellation> cancellation) {

  /** Returns whether the job is canceled or the gather has ended. */
  public boolean isOver() {
    return cancellation.isPresent() || delivery.status() == Delivery.Status.LATE;
  }

  /** Says why the worker is late. */
  public String reason() {
    return cancellation
        .map(JobAdvice::canceled)
        .orElse(
            "The gather \"%s\" has %s."
                .formatted(
                    delivery.gatherId(),
                    expired ? "been used and cleaned up, so use a new job ID" : "already ended"));
  }

  /** Says why a late worker's command was not run. */
  public Text notStarted() {
    String reason =
        canCount() && gather.filter(this::failedWithoutWorker).isPresent()
            ? "The gather \"%s\" has failed without a result from %s."
                .formatted(delivery.gatherId(), delivery.worker())
            : reason();
    String text = "%s The command of %s was not run.".formatted(reason, delivery.worker());
    return gather.filter(JobReceipt::hasFailed).isPresent() && canCount()
        ? Text.of(text, " For a new attempt, first run: ", nextAttempt())
        : Text.of(text);
  }

  /**
   * Returns whether the gather has failed, and this worker had failed, died or not finished in it.
   * Also true if the gather cannot be read.
   */
  public boolean workerMayHaveFailed() {
    return gather.map(this::failedWithoutWorker).orElse(true);
  }

  private boolean failedWithoutWorker(GatherStatus status) {
    WorkerFailure failure = status.failures().get(delivery.worker());
    // A lead that only counts its workers may have been waiting for any name.
    return hasFailed(status)
        && (failure == null ? status.unnamed() > 0 : failure.kind() != WorkerFailure.Kind.EXCUSED);
  }

  private static boolean hasFailed(GatherStatus status) {
    return status.point().outcome().filter(it -> !it.success()).isPresent();
  }

  /**
   * Describes the receipt for a result or a failure, once the wait {@linkplain #isOver is over}.
   */
  public Text message(boolean failure) {

    if (cancellation.isPresent()) {
      return Text.of("%s No lead is waiting for %s.".formatted(reason(), delivery.worker()));
    }
    String text =
        "%s The %s of %s".formatted(reason(), failure ? "failure" : "result", delivery.worker());
    return !failure && canCount()
        ? Text.of(text, " is stored, and will count after: ", nextAttempt())
        : Text.of(text + " does not count.");
  }

  private Text nextAttempt() {
    return gather
        .map(it -> JobAdvice.nextAttempt(job, it))
        .orElseGet(() -> JobAdvice.reopen(job, delivery.gatherId()));
  }

  /** A gather that has all of its results cannot be reopened. */
  private boolean canCount() {
    return cancellation.isEmpty()
        && !expired
        && gather.filter(it -> it.expected().equals(Optional.of(it.succeeded().size()))).isEmpty();
  }

  JsonFields json() {
    return new JsonFields()
        .put("job", job)
        .put("canceled", cancellation.isPresent())
        .put("attempt", gather.map(it -> it.point().generation()));
  }
}
