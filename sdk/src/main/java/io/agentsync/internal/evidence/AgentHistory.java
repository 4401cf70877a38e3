package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.facts.Facts.AgentEnd;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.AgentLiveness;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.AgentStop;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.Registration.Need;
import io.agentsync.internal.registry.RegistrationPeriod;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What the journals of one agent, the archived ones too, say about it at any time. */
final class AgentHistory {

  private final NavigableMap<Instant, AgentState.Change> changes = new TreeMap<>();
  private List<RegistrationPeriod> periods = List.of();

  /**
   * Reads the history of an agent.
   *
   * @throws StoreException if it cannot be read
   */
  static AgentHistory read(StoreView store, JournalName agent) {
    List<AgentState> journals =
        AgentJournals.readAll(new JournalReader<>(AgentJournals.KIND, store), agent);
    AgentHistory history = new AgentHistory();
    boolean stopped = false;
    for (AgentState journal : journals) {
      for (AgentState.Change change : journal.changes()) {
        boolean before = stopped;
        stopped = change.registration().map(Registration::stopped).orElse(before);
        if (!stopped) {
          history.add(change);
        } else if (!before) {
          history.add(asDeparture(change));
        }
      }
    }
    history.periods = RegistrationPeriod.of(journals);
    return history;
  }

  /** A stopped command stays registered, but has left like any other stopped agent. */
  private static AgentState.Change asDeparture(AgentState.Change stop) {
    return new AgentState.Change(
        stop.at(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(new AgentStop(List.of(), false)),
        /* byAnother= */ false,
        /* refusal= */ false);
  }

  List<RegistrationPeriod> periods() {
    return periods;
  }

  Collection<AgentState.Change> changes() {
    return changes.values();
  }

  /** Keeps the order of the journal, whatever the clocks of its writers say. */
  private void add(AgentState.Change change) {
    Instant time = change.at().wall();
    boolean inOrder = changes.isEmpty() || time.isAfter(changes.lastKey());
    changes.put(inOrder ? time : changes.lastKey().plusNanos(1), change);
  }

  /** Returns the time of the last change that may have ended a registration. */
  Instant lastDeparture() {
    return changes.descendingMap().entrySet().stream()
        .filter(it -> isDeparture(it.getValue()))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(Instant.MIN);
  }

  /** A block that throws is deregistered, but has failed like any other agent. */
  boolean hasLeftWithoutFailureSince(Instant time) {
    return changes.tailMap(time, true).values().stream()
        .anyMatch(it -> isDeparture(it) && it.failure().isEmpty());
  }

  private static boolean isDeparture(AgentState.Change change) {
    return change.registration().map(Registration::endsWithClient).orElse(true);
  }

  /** Returns when the agent was last registered; {@link Instant#MAX} if it never was. */
  Instant lastRegistration() {
    return last(Instant.MAX).map(held -> held.since().wall()).orElse(Instant.MAX);
  }

  /** Returns when the agent had last reported its status by a time, even if it only repeated it. */
  Optional<Moment> lastStatus(Instant then) {
    for (AgentState.Change change : changes.headMap(then, true).descendingMap().values()) {
      Registration held = change.registration().orElse(null);
      if (held == null) {
        break;
      } else if (!change.at().equals(held.lastSeen())) {
        // Of the other records, each is also a sign of life.
        return Optional.of(change.at());
      } else if (!change.at().wall().isAfter(held.reported().at())) {
        break;
      }
    }
    return last(then).map(held -> held.reported().lastReport());
  }

  /**
   * Returns how the agent had ended by a time.
   *
   * @param registered whether it still counted as registered
   */
  AgentEnd end(Instant then, boolean registered) {
    NavigableMap<Instant, AgentState.Change> known = changes.headMap(then, true).descendingMap();
    if (known.isEmpty()) {
      return AgentEnd.NONE;
    }
    Optional<Instant> departed =
        Optional.of(known.firstEntry().getValue().at().wall()).filter(time -> !registered);
    Optional<AgentFailure> thrown = known.firstEntry().getValue().failure();
    boolean stopped = known.firstEntry().getValue().stop().filter(it -> !it.exited()).isPresent();
    boolean byAnother = known.firstEntry().getValue().byAnother();
    Optional<Instant> failed = Optional.empty();
    for (AgentState.Change change : known.values()) {
      Registration agent = change.registration().orElse(null);
      if (agent != null && agent.status() != AgentStatus.ERROR) {
        return new AgentEnd(departed, failed, agent.action(), thrown, stopped, byAnother);
      }
      failed = agent == null ? failed : Optional.of(change.at().wall());
    }
    return new AgentEnd(departed, failed, Optional.empty(), thrown, stopped, byAnother);
  }

  /** Returns the last registration up to a time, even if it had ended. */
  Optional<Registration> last(Instant then) {
    return changes.headMap(then, true).descendingMap().values().stream()
        .flatMap(change -> change.registration().stream())
        .findFirst();
  }

  /** Returns the last registration up to a time, as it was before it failed or ended. */
  Optional<Registration> beforeEnd(Instant then) {
    List<Registration> states =
        changes.headMap(then, true).descendingMap().values().stream()
            .flatMap(change -> change.registration().stream())
            .toList();
    return states.stream()
        .takeWhile(it -> it.since().wall().equals(states.get(0).since().wall()))
        .filter(it -> it.status() != AgentStatus.ERROR)
        .findFirst();
  }

  ErrorDetail errorDetail(Instant then) {
    return Optional.ofNullable(changes.floorEntry(then))
        .flatMap(entry -> entry.getValue().failure())
        .map(AgentFailure::detail)
        .or(() -> registration(then).map(Registration::detail))
        .orElse(ErrorDetail.NONE);
  }

  Optional<Registration> registration(Instant then) {
    return Optional.ofNullable(changes.floorEntry(then))
        .flatMap(entry -> entry.getValue().registration());
  }

  static boolean showsDeath(Registration held) {
    return held.process().filter(it -> it.ended() && !it.starter()).isPresent();
  }

  /**
   * Returns the agent as it was. A death that had not been recorded shows only as a silence that
   * had begun.
   *
   * @param present the agent as it is now
   */
  Optional<AgentInfo> agent(String id, Instant then, Optional<AgentInfo> present) {
    return registration(then)
        .map(held -> {
          Optional<AgentInfo> same =
              present.filter(it -> it.registeredAt().equals(held.since().wall()));
          Instant seen = held.lastSeen().wall();
          if (held.session().isPresent()) {
            // A session keeps only its last heartbeat.
            seen = same.map(AgentInfo::lastSeen).filter(then::isAfter).orElse(then);
          }
          boolean sendsHeartbeats = held.process().isEmpty() || seen.isAfter(held.since().wall());
          boolean silent = sendsHeartbeats && seen.plus(AgentLiveness.SUSPECT).isBefore(then);
          Liveness alive = silent ? Liveness.SUSPECT : Liveness.UNKNOWN;
          return new AgentInfo(
              id,
              held.profile().role(),
              held.status(),
              showsDeath(held) ? Liveness.DEAD : alive,
              "",
              held.since().wall(),
              seen,
              held.action(),
              Optional.empty(),
              held.process().map(AgentProcess::label),
              Set.of(),
              Map.of(),
              held.need().map(Need::what),
              held.need().map(need -> need.since().wall()),
              Optional.empty());
        });
  }
}
