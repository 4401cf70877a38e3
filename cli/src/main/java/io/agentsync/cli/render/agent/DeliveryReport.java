package io.agentsync.cli.render.agent;

import io.agentsync.cli.render.Report;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.Delivery;
import io.agentsync.model.text.Text;
import java.util.List;
import java.util.Optional;

/**
 * The receipt that a worker gets from a gather.
 *
 * @param message the receipt in full sentences
 */
public record DeliveryReport(
    String store, Optional<String> run, Delivery delivery, Text message, Optional<JobReceipt> job)
    implements Report {

  @Override
  public List<String> table(TextStyle style) {
    return style.briefly(store, message());
  }

  @Override
  public List<String> plain() {
    return List.of(
        PlainLine.of(
            delivery.gatherId(), delivery.worker(), delivery.counts(), delivery.status(), run));
  }

  @Override
  public JsonFields json() {
    return JsonFields.ofStore(store)
        .put("syncId", delivery.gatherId())
        .put("run", run)
        .put("agent", delivery.worker())
        .put("counts", delivery.counts())
        .put("status", delivery.status().name())
        .put("message", message.toString())
        .all(job.map(JobReceipt::json).orElseGet(JsonFields::new));
  }

  /** Describes the receipt for a result or a failure. */
  public static Text describe(Delivery delivery, boolean failure, Optional<JobReceipt> job) {
    if (job.isPresent() && job.get().isOver()) {
      return job.get().message(failure);
    }
    return failure && delivery.status() == Delivery.Status.RECORDED
        ? Text.of(
            "%s delivered a failure to \"%s\".".formatted(delivery.worker(), delivery.gatherId()))
        : Text.of(delivery.message());
  }
}
