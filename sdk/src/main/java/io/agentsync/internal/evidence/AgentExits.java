package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.EndingKind;
import io.agentsync.internal.diagnosis.facts.AgentExit;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.AgentState.Change;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Moment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the crashes and exits of an agent's processes in its history. A killed process records
 * nothing, so its crash shows only when another process replaces its registration. This class is
 * not thread-safe.
 */
final class AgentExits {

  private final StoreView store;
  private @Nullable Map<String, Moment> sessionStarts;

  AgentExits(StoreView store) {
    this.store = store;
  }

  /** Returns the exits, oldest first, without successful commands. A requested stop is no crash. */
  List<AgentExit> in(Collection<Change> history) {
    List<AgentExit> exits = new ArrayList<>();
    Registration running = null;
    Change departed = null;
    for (Change change : history) {
      Registration next = change.registration().orElse(null);
      Instant at = change.at().wall();
      if (next == null) {
        departed = departed == null ? change : departed;
        continue;
      }
      if (running != null && departed != null) {
        if (running.session().isEmpty() || !running.session().equals(next.session())) {
          left(running, departed).ifPresent(exits::add);
        }
      } else if (running != null && wouldBeUnrecordedCrash(running) && hadDied(running, next)) {
        exits.add(
            new AgentExit(
                running.since().wall(),
                endOf(running, at),
                true,
                Optional.empty(),
                ErrorDetail.NONE,
                running.detail().rootException().isEmpty()));
      }
      boolean recorded =
          running != null && running.since().equals(next.since()) && code(running).isPresent();
      if (!recorded && code(next).isPresent() && isCrash(next)) {
        exits.add(new AgentExit(next.since().wall(), at, true, code(next), next.detail()));
      }
      running = next;
      departed = null;
    }
    if (running != null && departed != null) {
      left(running, departed).ifPresent(exits::add);
    }
    return exits;
  }

  /** A command that has left without being stopped has succeeded, which a session may not have. */
  private static Optional<AgentExit> left(Registration held, Change end) {
    EndingKind kind = EndingKind.ofDeregistration(held, end);
    boolean succeeded = held.session().isEmpty() && kind == EndingKind.SUCCESS;
    if (succeeded || code(held).isPresent() || wasQueued(held)) {
      return Optional.empty();
    }
    // A gather reports the failures of its own workers.
    boolean threw =
        kind == EndingKind.CRASH
            && held.profile().assignment().flatMap(Assignment::gather).isEmpty();
    return Optional.of(
        new AgentExit(
            held.since().wall(),
            endOf(held, end.at().wall()),
            threw || (held.detail().rootException().isPresent() && isCrash(held)),
            Optional.empty(),
            threw ? end.failure().orElseThrow().detail() : held.detail()));
  }

  /** An execution that has thrown ended then, however long its agent stayed registered. */
  private static Instant endOf(Registration held, Instant replaced) {
    return held.detail().rootException().isPresent() ? held.reported().at() : replaced;
  }

  /** Returns whether the death of a registration's process is a crash that has no exit code. */
  static boolean wouldBeUnrecordedCrash(Registration held) {
    return code(held).isEmpty() && !wasQueued(held) && isCrash(held);
  }

  private static boolean isCrash(Registration ended) {
    return EndingKind.ofLastStatus(ended) == EndingKind.CRASH;
  }

  /** A worker that was waiting for its turn has had no part in the crash of its process. */
  private static boolean wasQueued(Registration held) {
    return held.status() == AgentStatus.INACTIVE
        && held.profile().metadata().containsKey(AgentInfo.QUEUED);
  }

  private static Optional<Long> code(Registration held) {
    return held.action()
        .filter(any -> held.status() == AgentStatus.ERROR)
        .flatMap(StoredReasons::exitCode);
  }

  /** Returns whether a registration was replaced because its holder had died. */
  private boolean hadDied(Registration held, Registration next) {
    if (held.session().isPresent()) {
      return !held.session().equals(next.session()) && !isRenewal(held, next);
    }
    AgentProcess process = held.process().orElse(null);
    AgentProcess successor = next.process().orElse(null);
    if (process == null || successor == null || process.isSameAs(successor)) {
      // A session may be the process itself, or its child.
      return false;
    }
    // A running process may hand the agent to its child, as exec does.
    return !process.starter()
        && !held.endsWithClient()
        && !held.profile().isDetached()
        && !next.profile().isDetached()
        && held.profile().conversation().isEmpty()
        && (successor.starter() || ProcessTable.life(process) == ProcessLife.GONE);
  }

  /** Returns whether one process has continued in a new session, after losing its connection. */
  private boolean isRenewal(Registration held, Registration next) {
    // A renewed session keeps the start time of the first one.
    Optional<Moment> start = held.session().map(sessionStarts()::get);
    return start.isPresent() && start.equals(next.session().map(sessionStarts()::get));
  }

  private Map<String, Moment> sessionStarts() {
    if (sessionStarts == null) {
      Map<String, Moment> starts = new HashMap<>();
      for (SessionInfo session : store.sessions()) {
        session.began().ifPresent(began -> starts.put(session.id(), began));
      }
      sessionStarts = starts;
    }
    return sessionStarts;
  }
}
