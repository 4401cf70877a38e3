package io.agentsync.admin;

import io.agentsync.model.report.Incident.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The few facts about one agent by which its problem is recognized, however that is described and
 * wherever it shows.
 *
 * @param place the agent's own place
 * @param source where the error was read, because each source words it in its own way
 * @param error the key of its error, or an empty string
 * @param downSince when the agent ended, if that is known
 */
public record AgentFingerprint(
    String place, Condition condition, String source, String error, Optional<Instant> downSince) {

  static final String AGENT = "@";

  Stream<String> keys() {
    List<String> keys = new ArrayList<>(List.of(agent(), key(condition.name())));
    if (condition == Condition.CRASHED || !error.isEmpty()) {
      keys.add(key(source));
    }
    if (!error.isEmpty()) {
      keys.add(errorKey());
    }
    return keys.stream();
  }

  boolean addsTo(Set<String> known) {
    if (!known.contains(agent())) {
      // Either the agent has had its all-clear, or an earlier version has saved other keys.
      return Stream.of(Condition.values()).anyMatch(it -> known.contains(key(it.name())));
    }
    // A crash after a hang is another error, and so is a hang after the restart from a crash.
    boolean otherCondition =
        !known.contains(key(condition.name()))
            && (condition == Condition.CRASHED
                || (condition == Condition.STUCK && known.contains(key(Condition.CRASHED.name()))));
    return otherCondition
        || (!error.isEmpty() && known.contains(key(source)) && !known.contains(errorKey()));
  }

  String agent() {
    return AGENT + place;
  }

  private String errorKey() {
    return place + errorOfAnyAgent();
  }

  String errorOfAnyAgent() {
    return ": " + source + " " + error;
  }

  String key(String fact) {
    return place + ": " + fact;
  }
}
