package io.agentsync.internal.registry;

import io.agentsync.internal.registry.AgentState.Change;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.internal.state.OperationWriters;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Moment;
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
 * command may hand it to a child. {@link #isRestart} tells these from a new start.
 */
final class Starts {
  private final Function<AgentProcess, ProcessLife> processes;
  private final Optional<Moment> presentSince;
  private final List<Start> starts = new ArrayList<>();
  private final List<Change> open = new ArrayList<>();
  private Start.@Nullable Beginning beginning;
  private Instant from = Instant.MIN;

  private Starts(List<AgentState> journals, Function<AgentProcess, ProcessLife> processes) {
    this.processes = processes;
    this.presentSince = journals.getLast().registration().map(Registration::since);
  }

  static List<Start> in(List<AgentState> journals, Function<AgentProcess, ProcessLife> processes) {
    if (journals.isEmpty()) {
      return List.of();
    }
    Starts fold = new Starts(journals, processes);
    journals.forEach(journal -> journal.changes().forEach(fold::accept));
    if (!fold.open.isEmpty()) {
      fold.close(Optional.empty(), Endings.unprobed(fold.open.getLast()));
    }
    return List.copyOf(fold.starts);
  }

  private void accept(Change change) {
    Registration next = change.registration().orElse(null);
    if (next == null || next.stopped()) {
      if (!open.isEmpty()) {
        close(Optional.of(change), departure(open.getLast(), change));
      }
      return;
    }
    Change last = open.isEmpty() ? null : open.getLast();
    if (last == null) {
      begin(next.since(), next);
    } else if (isRestart(last.held(), next)) {
      Instant at = last.at().wall();
      // Only a command that has succeeded leaves its agent to a detached process.
      Ending unproven =
          last.held().profile().isDetached() ? new Ending.Finished(at) : new Ending.Replaced(at);
      close(Optional.of(change), Endings.takenOver(last, provesDeath(last.held(), next), unproven));
      begin(change.at(), next);
    } else if (!next.run().equals(last.held().run())) {
      Instant at = change.at().wall();
      close(Optional.of(change), Endings.takenOver(last, false, new Ending.Replaced(at)));
      from = at;
    }
    open.add(change);
  }

  private void begin(Moment at, Registration first) {
    beginning = new Start.Beginning(at, first.op());
    from = at.wall();
  }

  private void close(Optional<Change> end, Ending ending) {
    starts.add(
        new Start(
            Objects.requireNonNull(beginning),
            from,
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

  /** Returns whether a record begins a new start, although the agent has stayed registered. */
  private boolean isRestart(Registration held, Registration next) {
    if (next.since().equals(held.since())
        && next.session().equals(held.session())
        && AgentProcess.areSame(next.process(), held.process())) {
      return isExecutedAgain(held, next);
    } else if (held.profile().isDetached()) {
      return true;
    }
    AgentProcess holder = held.process().orElse(null);
    boolean sameWriter = OperationWriters.areSame(held.op(), next.op());
    if (held.session().isPresent()) {
      // A process keeps its operation IDs when it reconnects, and no one else gets its agent.
      return !sameWriter;
    } else if (holder == null || held.status() == AgentStatus.ERROR) {
      return true;
    } else if (next.profile().isDetached() || (holder.starter() && sameWriter)) {
      return false;
    }
    // In the records, the takeover of a killed command looks like a handover to its child. A
    // session
    // counts as that child, unless it still has the agent although the command is gone.
    return switch (processes.apply(holder)) {
      case OWN, RUNNING -> false;
      case UNKNOWN -> next.session().isEmpty();
      case GONE -> next.session().isEmpty() || presentSince.equals(Optional.of(next.since()));
    };
  }

  /**
   * A process that executes its failed agent again only updates the registration. If it does so in
   * another run, that start has already begun, with the old error.
   */
  private boolean isExecutedAgain(Registration held, Registration next) {
    return held.hasThrown()
        && next.status() != AgentStatus.ERROR
        && (starts.isEmpty() || !open.getFirst().held().hasThrown());
  }

  /** Returns whether a restart proves that the process before it has died. */
  private boolean provesDeath(Registration held, Registration next) {
    AgentProcess successor = next.process().orElse(null);
    if (!canDie(held)) {
      return false;
    } else if (held.session().isPresent() || (successor != null && successor.starter())) {
      return true;
    }
    // People close their coding clients without a word.
    return successor != null
        && next.session().isEmpty()
        && !held.profile().isOfClient()
        && processes.apply(held.process().orElseThrow()) == ProcessLife.GONE;
  }

  /** Returns whether the agent is tied to a process, whose end would be its death. */
  private static boolean canDie(Registration held) {
    return (held.session().isPresent() || held.process().filter(it -> !it.starter()).isPresent())
        && !held.endsWithClient();
  }
}
