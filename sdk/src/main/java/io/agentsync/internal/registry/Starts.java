package io.agentsync.internal.registry;

import io.agentsync.internal.registry.AgentState.Change;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.internal.state.OperationWriters;
import io.agentsync.model.AgentStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Divides the records of an agent into its starts. One start may register the agent many times: its
 * session may update the profile or reconnect, {@code exec} hands the agent to its command, and the
 * command may hand it to a child. {@link #succession} tells these from a new start.
 */
final class Starts {

  /** How a registration follows the one that it replaces. */
  private enum Succession {
    CONTINUES,
    /** In the records, a handover to a child looks like the takeover of a killed command. */
    PROBABLY_CONTINUES,
    RESTARTS
  }

  private final Function<Registration, ProcessLife> holders;
  private final List<Start> starts = new ArrayList<>();
  private final List<Change> open = new ArrayList<>();
  private Start.@Nullable Beginning beginning;
  private Instant from = Instant.MIN;
  private Instant heldSince = Instant.MIN;

  private Starts(Function<Registration, ProcessLife> holders) {
    this.holders = holders;
  }

  static List<Start> in(List<AgentState> journals, Function<Registration, ProcessLife> holders) {
    Starts fold = new Starts(holders);
    journals.forEach(journal -> journal.changes().forEach(fold::accept));
    if (!fold.open.isEmpty()) {
      fold.close(Optional.empty(), Endings.unprobed(fold.open.getLast()));
    }
    return List.copyOf(fold.starts);
  }

  private void accept(Change change) {
    Registration next = change.registration().orElse(null);
    Change last = open.isEmpty() ? null : open.getLast();
    if (next == null || next.stopped()) {
      if (last != null) {
        close(Optional.of(change), departure(last, change));
      }
      return;
    }
    if (last == null) {
      beginning = new Start.Beginning(next.since(), next.op());
      from = next.since().wall();
      heldSince = from;
    } else {
      follow(last, change);
    }
    open.add(change);
  }

  private void follow(Change last, Change change) {
    Registration next = change.held();
    Instant at = change.at().wall();
    Succession succession = succession(last.held(), next);
    boolean movesOn = !next.run().equals(last.held().run());
    if (succession == Succession.RESTARTS) {
      close(Optional.of(change), beforeRestart(last, next));
      from = at;
    } else if (movesOn) {
      close(Optional.of(change), Endings.takenOver(last, false, new Ending.Replaced(at, false)));
      from = at;
    }
    if (succession != Succession.CONTINUES) {
      beginning = new Start.Beginning(change.at(), next.op());
    }
    if (movesOn || !next.since().equals(last.held().since())) {
      heldSince = at;
    }
  }

  private void close(Optional<Change> end, Ending ending) {
    starts.add(
        new Start(
            Objects.requireNonNull(beginning),
            from,
            heldSince,
            List.copyOf(open),
            end,
            ending,
            Optional.empty()));
    open.clear();
  }

  /** A cleanup removes an agent that is tied to a process only once that has ended. */
  private static Ending departure(Change last, Change end) {
    return end.byCleanup()
        ? Endings.takenOver(
            last, canDie(last.held()), new Ending.Removed(last.at().wall(), Optional.empty()))
        : Endings.deregistered(last, end);
  }

  private Succession succession(Registration held, Registration next) {
    boolean sameProcess = AgentProcess.areSame(next.process(), held.process());
    if (sameProcess && next.session().equals(held.session()) && next.since().equals(held.since())) {
      return isExecutedAgain(held, next) ? Succession.RESTARTS : Succession.CONTINUES;
    }
    AgentProcess holder = held.process().orElse(null);
    boolean inSession = held.session().isPresent();
    // A process keeps its operation IDs when it reconnects.
    boolean sameWriter = OperationWriters.areSame(held.op(), next.op());
    if (inSession && sameWriter) {
      return Succession.CONTINUES;
    } else if (holder == null
        || (inSession && sameProcess)
        || held.profile().isDetached()
        || held.status() == AgentStatus.ERROR) {
      return Succession.RESTARTS;
    } else if ((holder.starter() && sameWriter) || (!inSession && next.profile().isDetached())) {
      return Succession.CONTINUES;
    }
    return switch (holders.apply(held)) {
      case OWN, RUNNING -> Succession.CONTINUES;
      case GONE, UNKNOWN ->
          !inSession && next.session().isPresent()
              ? Succession.PROBABLY_CONTINUES
              : Succession.RESTARTS;
    };
  }

  /**
   * A process that executes its failed agent again only updates the registration. If it does so in
   * another run, that start has already begun, with the old error.
   */
  private boolean isExecutedAgain(Registration held, Registration next) {
    return held.hasThrown()
        && next.status() != AgentStatus.ERROR
        && (starts.isEmpty() || open.stream().anyMatch(it -> !it.held().hasThrown()));
  }

  /** A session, or a command before the next {@code exec}, loses its agent only by dying. */
  private Ending beforeRestart(Change last, Registration next) {
    Registration held = last.held();
    Instant at = last.at().wall();
    boolean byExec = next.process().filter(AgentProcess::starter).isPresent();
    if (held.profile().isDetached() && byExec) {
      // Only a command that has succeeded leaves its agent to a detached process.
      return Endings.takenOver(last, false, new Ending.Finished(at));
    }
    boolean dead = canDie(held) && (held.session().isPresent() || byExec);
    boolean gone =
        !dead
            && canDie(held)
            && next.process().isPresent()
            && held.profile().conversation().isEmpty()
            && holders.apply(held) == ProcessLife.GONE;
    return Endings.takenOver(last, dead, new Ending.Replaced(at, gone));
  }

  /** Returns whether the agent is tied to a process, whose end would be its death. */
  private static boolean canDie(Registration held) {
    return (held.session().isPresent() || held.process().filter(it -> !it.starter()).isPresent())
        && !held.endsWithClient();
  }
}
