package io.agentsync.internal.agent;

import io.agentsync.internal.agent.GroupFailures.Failure;
import io.agentsync.internal.agent.GroupFailures.Kind;
import io.agentsync.internal.delivery.FailureLog;
import io.agentsync.model.SyncResult;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.LoggerNames;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Throwables;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * Logs which agents of an {@link ExecutionGroup} have failed, which their exceptions do not say,
 * and which ones keep the call from ending. This class is not thread-safe.
 */
final class GroupLog {

  private final GroupFailures failures;
  private final Set<String> named = new HashSet<>();

  GroupLog(GroupFailures failures) {
    this.failures = failures;
  }

  /** Logs at most one line, with the agents that have ignored an interrupt and any new failures. */
  void report(List<String> running) {
    List<String> sentences = new ArrayList<>();
    if (!running.isEmpty()) {
      sentences.add(
          running.size() == 1
              ? "Agent %s is still running after an interrupt, so executeAll is waiting for it."
                  .formatted(running.get(0))
              : "Agents %s are still running after an interrupt, so executeAll is waiting for them."
                  .formatted(Phrases.and(running)));
    }
    List<Failure> news = failures.all().stream().filter(this::isNew).toList();
    List<String> agents = news.stream().map(Failure::agent).toList();
    named.addAll(agents);
    if (!news.isEmpty()) {
      // Masking comes first, because it may depend on where a line ends.
      String error =
          FreeText.inOneLine(
              FreeText.toStore(Throwables.withRoot(news.get(0).thrown()), Failures.LONGEST_TEXT));
      sentences.add(
          agents.size() == 1
              ? "Agent %s failed with %s".formatted(agents.get(0), error)
              : "Agents %s failed, the first of them with %s"
                  .formatted(Phrases.and(agents), error));
    }
    if (!sentences.isEmpty()) {
      LoggerFactory.getLogger(LoggerNames.AGENTS).warn("{}", String.join(" ", sentences));
    }
  }

  /** A refused arrival and a worker's exception have been logged where they happened. */
  private boolean isNew(Failure failure) {
    return failure.kind() == Kind.OWN
        && !named.contains(failure.agent())
        && Failures.failedWait(failure.thrown()).flatMap(SyncResult::cause).isEmpty()
        && !FailureLog.has(failure.thrown());
  }
}
