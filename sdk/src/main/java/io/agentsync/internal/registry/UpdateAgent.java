package io.agentsync.internal.registry;

import io.agentsync.internal.registry.AgentOperation.Step;
import io.agentsync.internal.registry.AgentRecord.Deregister;
import io.agentsync.internal.registry.AgentRecord.Heartbeat;
import io.agentsync.internal.registry.AgentRecord.StatusChange;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Moment;
import io.agentsync.model.Proposal;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Appends a status, a heartbeat or a deregistration to the journal of an agent. Returns the
 * registration before the update; empty if the agent is not registered.
 *
 * @param factory creates the record
 * @param holder updates only an agent that this session holds; empty for any agent
 * @param about the registration before the update, after the record was appended
 * @param op the operation ID of that record
 * @param record that record
 */
public record UpdateAgent(
    RecordFactory factory,
    Optional<String> holder,
    Optional<Registration> about,
    String op,
    Optional<AgentRecord> record)
    implements AgentOperation<Optional<Registration>> {

  /** Creates the record for the current registration. */
  @FunctionalInterface
  public interface RecordFactory {
    AgentRecord record(String op, Registration current, Moment at);
  }

  public static UpdateAgent beat() {
    return of((op, current, at) -> new Heartbeat(op, current.op(), at));
  }

  public static UpdateAgent waited(Duration length) {
    return of((op, current, at) -> new AgentRecord.Waited(op, current.op(), at, length));
  }

  public static UpdateAgent teamBegins(Application team) {
    return of((op, current, at) -> new AgentRecord.TeamBegins(op, current.op(), at, team));
  }

  public static UpdateAgent refused() {
    return of((op, current, at) -> new AgentRecord.Refused(op, current.op(), at));
  }

  public static UpdateAgent deregister(Optional<AgentFailure> failure) {
    return of((op, current, at) -> new Deregister(op, current.op(), at, failure));
  }

  /** Deregisters an agent that was stopped. */
  public static UpdateAgent stopped(AgentStop stop) {
    return of((op, current, at) ->
        new Deregister(op, current.op(), at, Optional.empty(), Optional.of(stop)));
  }

  /** An agent that reports its status needs nothing from a person. Its proposal stays. */
  public static UpdateAgent status(
      AgentStatus status, Optional<String> action, Optional<Duration> expected) {
    return of((op, current, at) ->
        new StatusChange(
            op, current.op(), status, action, Optional.empty(), current.proposal(), at, expected));
  }

  /** Sets the status ERROR, with the error as the action. */
  public static UpdateAgent failed(String error, ErrorDetail detail) {
    return of((op, current, at) ->
        change(op, current, AgentStatus.ERROR, Optional.of(error), current.proposal(), at)
            .failing(detail, false));
  }

  /**
   * Like {@link #failed}, for a command that was told to stop. In a job or run, that is a failure.
   */
  public static UpdateAgent commandStopped(String exit, ErrorDetail detail) {
    return of((op, current, at) ->
        change(op, current, AgentStatus.ERROR, Optional.of(exit), current.proposal(), at)
            .failing(detail, current.run().isEmpty()));
  }

  /** Records that a process has ended, if the agent still is that process. */
  public static UpdateAgent processEnded(AgentProcess process) {
    return of((op, current, at) ->
        new StatusChange(
                op,
                current.op(),
                current.status(),
                Optional.empty(),
                current.need().map(Registration.Need::what),
                current.proposal(),
                at,
                Optional.empty())
            .withProcessEnded(current.process().equals(Optional.of(process))));
  }

  public static UpdateAgent propose(Proposal proposal) {
    Optional<Proposal> next = Optional.of(proposal);
    return of(
        (op, current, at) -> change(op, current, current.status(), Optional.empty(), next, at));
  }

  /** Repeats what the agent reported in an earlier registration. */
  public static UpdateAgent repeat(Registration earlier) {
    return of((op, current, at) ->
        change(op, current, earlier.status(), earlier.action(), earlier.proposal(), at)
            .failing(earlier.detail(), earlier.stopped()));
  }

  private static StatusChange change(
      String op,
      Registration current,
      AgentStatus status,
      Optional<String> action,
      Optional<Proposal> proposal,
      Moment at) {
    return new StatusChange(
        op, current.op(), status, action, Optional.empty(), proposal, at, Optional.empty());
  }

  private static UpdateAgent of(RecordFactory factory) {
    return new UpdateAgent(factory, Optional.empty(), Optional.empty(), "", Optional.empty());
  }

  /** Returns this operation, with a report that keeps up an application to a team (SP-27). */
  public UpdateAgent keeping(Supplier<Optional<Application>> application) {
    return changing(it -> it.applying(application.get()));
  }

  /** Returns this operation, with a report that says how much of the last step was waiting. */
  public UpdateAgent afterWaiting(Duration time) {
    return changing(it -> it.afterWaiting(time));
  }

  private UpdateAgent changing(UnaryOperator<StatusChange> report) {
    RecordFactory changed =
        (id, current, now) -> {
          AgentRecord plain = factory.record(id, current, now);
          return plain instanceof StatusChange it ? report.apply(it) : plain;
        };
    return new UpdateAgent(changed, holder, about, op, record);
  }

  /** Returns this operation with a fixed time, for a record that may be written much later. */
  public UpdateAgent datedAt(Moment time) {
    RecordFactory dated = (id, current, now) -> factory.record(id, current, time);
    return new UpdateAgent(dated, holder, about, op, record);
  }

  /** Returns a registration with the status that this operation would give it. */
  public Registration appliedTo(Registration before, Moment now) {
    return factory.record(op, before, now) instanceof StatusChange change
        ? before.after(change)
        : before;
  }

  /** Returns this operation, restricted to an agent that the session holds. */
  public UpdateAgent ifHeldBy(String session) {
    return new UpdateAgent(factory, Optional.of(session), about, op, record);
  }

  @Override
  public Step<Optional<Registration>> next(AgentState agent, Moment now, String freshOp) {
    if (record.isPresent()) {
      return switch (agent.fate(op)) {
        case COUNTED -> new Step.Done<>(about);
        case UNSEEN -> new Step.Append<>(record.get(), this);
        case IGNORED -> restarted().next(agent, now, freshOp);
      };
    }
    Optional<Registration> current =
        agent.registration().filter(held -> holder.isEmpty() || holder.equals(held.session()));
    if (current.isEmpty()) {
      return new Step.Done<>(current);
    }
    AgentRecord update = factory.record(freshOp, current.get(), now);
    return new Step.Append<>(
        update, new UpdateAgent(factory, holder, current, freshOp, Optional.of(update)));
  }

  @Override
  public UpdateAgent restarted() {
    return new UpdateAgent(factory, holder, Optional.empty(), "", Optional.empty());
  }
}
