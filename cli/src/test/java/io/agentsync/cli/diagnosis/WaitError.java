package io.agentsync.cli.diagnosis;

import io.agentsync.cli.diagnosis.Ledger.Entry;
import io.agentsync.model.SyncFailedException;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The error of a failed wait that has ended an agent's work or its cleanup.
 *
 * @param command the arguments of {@code sync-diag} that show the details
 */
record WaitError(Entry call, Optional<ShownCause> cause, List<String> command) {

  static WaitError of(Entry call, SyncFailedException thrown) {
    String message = thrown.getMessage();
    List<String> words = List.of(message.substring(message.lastIndexOf("sync-diag ")).split(" "));
    return new WaitError(
        call, thrown.result().cause().map(ShownCause::of), words.subList(1, words.size()));
  }

  /** The error of {@code sync} suggests no command, so its user takes the one from the manual. */
  static WaitError of(Entry call, JsonNode printed) {
    return new WaitError(
        call,
        printed.get("cause").asOptional().filter(JsonNode::isObject).map(ShownCause::of),
        List.of("diagnose", call.barrier.syncId()));
  }
}
