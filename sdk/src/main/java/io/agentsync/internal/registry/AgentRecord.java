package io.agentsync.internal.registry;

import io.agentsync.internal.state.JournalState.JournalHead;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Moment;
import io.agentsync.model.Proposal;
import java.time.Duration;
import java.util.Optional;

/**
 * One record of an agent's journal: a fact, and its effect at its place in the journal.
 *
 * <p>In every record, {@code op} is the operation ID, which no other record has, and {@code at} is
 * when the record was written. {@code registration} names a registration by its {@code op}: if that
 * one is no longer current, the record is ignored.
 */
public sealed interface AgentRecord {

  /** Changes the state that the records before this one have led to. */
  void applyTo(AgentState agent);

  /** Any record but the head. */
  sealed interface Dated extends AgentRecord {
    Moment at();
  }

  /**
   * Begins a journal, and says where the journal before it left off. A removal writes this record
   * in advance, as the tombstone of the removed journal (J-7).
   *
   * @param epoch the number of this journal, 1 for the first of an agent
   * @param after the number of the last registration before this journal
   * @param registration the current one, if the journal before this one was only rotated
   * @param at when the journal before this one was removed; empty in the first journal
   */
  record Head(long epoch, long after, Optional<Registration> registration, Optional<Moment> at)
      implements AgentRecord, JournalHead {

    /** The head of an agent's first journal. */
    public static final Head FIRST = new Head(1, 0, Optional.empty(), Optional.empty());

    @Override
    public void applyTo(AgentState agent) {
      agent.begin(this);
    }
  }

  /**
   * Registers the agent. The record is ignored unless it has the next number, and names the
   * registration that is current at its place.
   *
   * @param number 1 for the first registration of the agent
   * @param replaces the current registration; empty if there is none
   * @param session the session that holds the agent; empty if none does
   * @param slot the cell in which that session notes the agent's heartbeats
   * @param process the process that the agent is, if no session holds it and that is known
   * @param at counts as the first heartbeat
   */
  record Register(
      String op,
      long number,
      Optional<String> replaces,
      Optional<String> session,
      Optional<Integer> slot,
      Optional<AgentProcess> process,
      Profile profile,
      Moment at)
      implements Dated {

    @Override
    public void applyTo(AgentState agent) {
      agent.register(this);
    }

    /** Returns the new registration. If it has the holder of the one before, updates that. */
    Registration after(Optional<Registration> before) {
      Optional<Registration> updated =
          before.filter(held ->
              held.session().equals(session) && AgentProcess.areSame(held.process(), process));
      return new Registration(
          op,
          number,
          session,
          slot,
          // A command that registers itself again does not know its exec.
          updated.map(Registration::process).orElse(process),
          profile,
          updated.map(Registration::since).orElse(at),
          updated.map(Registration::status).orElse(AgentStatus.ACTIVE),
          updated.flatMap(Registration::action),
          updated.flatMap(Registration::need),
          updated.flatMap(Registration::proposal),
          at,
          updated.flatMap(Registration::progress),
          updated.map(Registration::detail).orElse(ErrorDetail.NONE),
          false);
    }
  }

  /**
   * Sets the status of the agent.
   *
   * @param action what the agent does; empty to keep the last one
   * @param needs what the agent needs from a person; empty if nothing
   * @param proposal its proposal to people; empty if it has none
   * @param expected how long the action should take, if the agent has said so
   * @param processEnded whether the writer has proof that the agent's process has ended
   * @param stopped whether the error is only the exit code of a command that was told to stop
   * @param application present if the action is to wait for admission to a team (SP-27)
   * @param waited how long the agent has waited for other agents since its last report
   */
  record StatusChange(
      String op,
      String registration,
      AgentStatus status,
      Optional<String> action,
      Optional<String> needs,
      Optional<Proposal> proposal,
      Moment at,
      Optional<Duration> expected,
      boolean processEnded,
      ErrorDetail detail,
      boolean stopped,
      Optional<Application> application,
      Duration waited)
      implements Dated {
    /** Creates a record that says nothing about a failure, an application or a wait. */
    public StatusChange(
        String op,
        String registration,
        AgentStatus status,
        Optional<String> action,
        Optional<String> needs,
        Optional<Proposal> proposal,
        Moment at,
        Optional<Duration> expected) {
      this(
          op,
          registration,
          status,
          action,
          needs,
          proposal,
          at,
          expected,
          false,
          ErrorDetail.NONE,
          false,
          Optional.empty(),
          Duration.ZERO);
    }

    @Override
    public void applyTo(AgentState agent) {
      agent.change(op, registration, current -> current.after(this));
    }

    public StatusChange failing(ErrorDetail how, boolean isStop) {
      return with(processEnded, how, isStop, application, waited);
    }

    StatusChange withProcessEnded(boolean value) {
      return with(value, detail, stopped, application, waited);
    }

    StatusChange applying(Optional<Application> to) {
      return with(processEnded, detail, stopped, to, waited);
    }

    StatusChange afterWaiting(Duration time) {
      return with(processEnded, detail, stopped, application, time);
    }

    private StatusChange with(
        boolean ended, ErrorDetail how, boolean isStop, Optional<Application> to, Duration time) {
      return new StatusChange(
          op,
          registration,
          status,
          action,
          needs,
          proposal,
          at,
          expected,
          ended,
          how,
          isStop,
          to,
          time);
    }
  }

  /** Shows that an agent is alive, if the session that writes it does not hold the agent. */
  record Heartbeat(String op, String registration, Moment at) implements Dated {
    @Override
    public void applyTo(AgentState agent) {
      agent.change(op, registration, current -> current.seenAt(at));
    }
  }

  /** Says that the agent has waited for other agents, in a process that does not report for it. */
  record Waited(String op, String registration, Moment at, Duration length) implements Dated {
    @Override
    public void applyTo(AgentState agent) {
      agent.change(op, registration, it -> it.with(it.reported().afterWaiting(length)));
    }
  }

  /** Says that the agent has joined a team. */
  record TeamBegins(String op, String registration, Moment at, Application team) implements Dated {
    @Override
    public void applyTo(AgentState agent) {
      agent.change(op, registration, it -> it.with(it.reported().inNewTeam(team)));
    }
  }

  /** Says that this start of the agent was refused, because its job had completed (JOB-17). */
  record Refused(String op, String registration, Moment at) implements Dated {
    @Override
    public void applyTo(AgentState agent) {
      agent.change(op, registration, it -> it.with(it.reported()));
    }
  }

  /**
   * Ends a registration.
   *
   * @param failure the exception of the agent's block, if that is why it ends
   * @param stop present if it ends because the agent was stopped
   */
  record Deregister(
      String op,
      String registration,
      Moment at,
      Optional<AgentFailure> failure,
      Optional<AgentStop> stop)
      implements Dated {

    /** Starts the operation ID if a cleanup ends the registration of a dead agent (JOB-8). */
    public static final String BY_CLEANUP = "cleanup-";

    public Deregister(String op, String registration, Moment at, Optional<AgentFailure> failure) {
      this(op, registration, at, failure, Optional.empty());
    }

    /** Creates a record without a failure. */
    public Deregister(String op, String registration, Moment at) {
      this(op, registration, at, Optional.empty());
    }

    @Override
    public void applyTo(AgentState agent) {
      agent.deregister(this);
    }
  }

  /**
   * Closes the journal: every later record is ignored (J-7).
   *
   * @param after the last record that counted, by {@code op}; empty if there is none. If another
   *     one has counted since, this record is ignored.
   * @param rotated whether the agent continues in a new journal with its registration, or is gone
   * @param seal whether the journal is to be replaced instead of archived (J-9)
   */
  record Removed(String op, Optional<String> after, boolean rotated, boolean seal, Moment at)
      implements Dated {

    /** Creates the record that precedes archiving. */
    public Removed(String op, Optional<String> after, boolean rotated, Moment at) {
      this(op, after, rotated, false, at);
    }

    @Override
    public void applyTo(AgentState agent) {
      agent.close(this);
    }
  }
}
