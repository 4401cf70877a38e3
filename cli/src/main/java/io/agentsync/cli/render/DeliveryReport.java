package io.agentsync.cli.render;

import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.Delivery;
import java.util.List;
import java.util.Optional;

/**
 * The receipt that a worker gets from a gather.
 *
 * @param failure whether the worker has delivered a failure
 */
public record DeliveryReport(String store, Optional<String> run, Delivery delivery, boolean failure)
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
        .put("message", message());
  }

  private String message() {
    return failure && delivery.status() == Delivery.Status.RECORDED
        ? "%s delivered a failure to \"%s\".".formatted(delivery.worker(), delivery.gatherId())
        : delivery.message();
  }
}
