package io.agentsync.internal.codec;

import io.agentsync.internal.codec.LossCheck.Subclass;
import io.agentsync.internal.syncpoint.ResultLimits;
import io.agentsync.model.text.StoredPayload;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers the subclasses in the latest values that this process has sent without knowing their
 * reader's type. JSON does not say from which class it was written, so a reader has no other way to
 * tell a subclass from a newer version of its own class.
 *
 * <p>This class is thread-safe.
 */
final class SentSubclasses {

  private static final int MOST = 10_000;

  private record Sent(String agent, int size, int hash) {
    static Sent of(String agent, StoredPayload payload) {
      // A large result would have to be fetched from the store again.
      boolean large = payload.size() > ResultLimits.IN_RECORD;
      return new Sent(agent, payload.size(), large ? 0 : payload.json().hashCode());
    }
  }

  private static final Map<Sent, List<Subclass>> LATEST =
      Collections.synchronizedMap(
          new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<Sent, List<Subclass>> eldest) {
              return size() > MOST;
            }
          });

  private SentSubclasses() {}

  static void note(String agent, StoredPayload payload, List<Subclass> subclasses) {
    if (!subclasses.isEmpty()) {
      LATEST.put(Sent.of(agent, payload), subclasses);
    } else if (mayHave(payload)) {
      // A subclass without fields of its own has the same JSON as its base class.
      LATEST.remove(Sent.of(agent, payload));
    }
  }

  static List<Subclass> in(String agent, StoredPayload payload) {
    return mayHave(payload) ? LATEST.getOrDefault(Sent.of(agent, payload), List.of()) : List.of();
  }

  private static boolean mayHave(StoredPayload payload) {
    return !LATEST.isEmpty() && !payload.isText();
  }
}
