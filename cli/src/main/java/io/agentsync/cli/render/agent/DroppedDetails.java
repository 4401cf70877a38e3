package io.agentsync.cli.render.agent;

import io.agentsync.cli.text.JsonFields;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What an agent has lost by being registered again. A role or a value that was replaced by another
 * one is not included.
 */
public record DroppedDetails(
    String agent, Optional<String> role, List<String> capabilities, List<String> metadataKeys) {

  /** Metadata that agent-sync maintains itself. */
  private static final String OWN_KEYS = "agent-sync.";

  /** Compares two registrations of an agent, and returns empty if nothing was dropped. */
  public static Optional<DroppedDetails> between(
      Optional<AgentInfo> before, Optional<AgentInfo> after) {
    return before
        .flatMap(earlier -> after.map(later -> of(earlier, later)))
        .filter(it -> !it.phrases().isEmpty());
  }

  private static DroppedDetails of(AgentInfo before, AgentInfo after) {
    return new DroppedDetails(
        after.agentId(),
        Optional.of(before.role()).filter(it -> !it.isEmpty() && after.role().isEmpty()),
        missing(before.syncCapabilities(), after.syncCapabilities()),
        missing(before.metadata().keySet(), after.metadata().keySet()).stream()
            .filter(key -> !key.startsWith(OWN_KEYS))
            .toList());
  }

  private static List<String> missing(Set<String> before, Set<String> after) {
    return before.stream().filter(it -> !after.contains(it)).sorted(NameOrder.BY_VALUE).toList();
  }

  /** Names what was dropped, and says how to keep it. */
  public String sentence() {
    return "The new registration of %s has dropped %s. To keep a value, repeat its option."
        .formatted(agent, Phrases.and(phrases()));
  }

  private List<String> phrases() {
    List<String> phrases = new ArrayList<>();
    role.ifPresent(it -> phrases.add("the role \"%s\"".formatted(it)));
    if (!capabilities.isEmpty()) {
      phrases.add(
          (capabilities.size() == 1 ? "the capability " : "the capabilities ")
              + String.join(", ", capabilities));
    }
    if (!metadataKeys.isEmpty()) {
      phrases.add("the metadata " + String.join(", ", metadataKeys));
    }
    return phrases;
  }

  JsonFields json() {
    return new JsonFields()
        .put("role", role)
        .names("capabilities", capabilities)
        .names("metadataKeys", metadataKeys);
  }
}
