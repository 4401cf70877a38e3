package io.agentsync.internal.session;

import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.view.RecentlyUsed;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.SyncResult;
import io.agentsync.model.text.NameOrder;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * Warns an agent that has received the payloads of agents that it did not name. Naming a subset is
 * allowed (SP-2), but the others may have arrived early for a later round.
 *
 * <p>This class is thread-safe.
 */
final class UnnamedPayloads {

  private static final int MOST_NAMES = 5;

  /** The IDs of sync points, without their jobs, so that a service does not warn for each job. */
  private final Set<String> reported = Collections.newSetFromMap(RecentlyUsed.map());

  void check(JournalName point, JoinRequest call, SyncResult result) {
    Set<String> named = call.expected();
    if (call.view().isEmpty() || result.required().size() <= named.size()) {
      return;
    }
    List<String> others =
        result.payloads().keySet().stream()
            .filter(it -> !named.contains(it))
            .sorted(NameOrder.BY_VALUE)
            .toList();
    if (others.isEmpty() || !reported.add(point.id())) {
      return;
    }
    int shown = Math.min(others.size(), MOST_NAMES);
    LoggerFactory.getLogger(UnnamedPayloads.class)
        .warn(
            "Agent {}'s result at {} has a payload from {}{}, which it did not name. To keep rounds"
                + " with different teams apart, put the round into the sync point's ID, as in"
                + " \"{}-2\". If the payload is expected, name the whole team.",
            call.agent(),
            SyncSpaces.scopeOf(point.space()).inLog(point.id() + "#" + result.generation()),
            String.join(", ", others.subList(0, shown)),
            shown < others.size() ? " and " + (others.size() - shown) + " more" : "",
            point.id());
  }
}
