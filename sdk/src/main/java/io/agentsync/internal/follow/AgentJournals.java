package io.agentsync.internal.follow;

import io.agentsync.internal.codec.AgentRecordCodec;
import io.agentsync.internal.codec.DamagedRecordException;
import io.agentsync.internal.codec.UnknownFormatException;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentRecord.Head;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.Problem;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The journals of agents. Runs share them, and each job has its own (JOB-1). */
public enum AgentJournals implements JournalKind<AgentRecord, AgentState> {
  KIND;

  public static final Space SPACE = Space.of("agents");
  public static final String OF_JOBS = "jobagents";

  /** Returns the registry that a scope uses. */
  public static Space in(Scope scope) {
    return scope.isJob() ? new Space(OF_JOBS, scope.run()) : SPACE;
  }

  /** Returns the journal of an agent outside jobs. */
  public static JournalName of(String agent) {
    return SPACE.journal(agent);
  }

  /** Returns the journal of an agent, which also identifies the agent in the store. */
  public static JournalName of(Scope scope, String agent) {
    return in(scope).journal(agent);
  }

  /** Returns the journal of an agent that takes part in a sync point or gather. */
  public static JournalName at(JournalName point, String agent) {
    return of(SyncSpaces.scopeOf(point.space()), agent);
  }

  /** Returns whether a space holds agents, in a job or outside. */
  public static boolean isRegistry(Space space) {
    return space.equals(SPACE) || space.kind().equals(OF_JOBS);
  }

  /**
   * Returns the journals of all agents in the registry that a scope uses, sorted, including agents
   * that have only a tombstone left.
   *
   * @param strays receives what looks like a journal there but is not one
   */
  public static Collection<JournalName> all(
      StoreView store, Scope scope, Consumer<Problem> strays) {
    Set<JournalName> names = new TreeSet<>(store.tombstones(in(scope)));
    names.addAll(store.list(in(scope), strays));
    return names;
  }

  /** Returns what some journals of an agent, oldest first, tell about it. */
  public static Biography biography(JournalName agent, List<AgentState> journals) {
    return Biography.of(
        agent.id(),
        SyncSpaces.scopeOf(agent.space()),
        journals,
        held -> ProcessTable.life(held.process().orElseThrow()));
  }

  /** Reads only the current journal of an agent. */
  public static Biography biography(StoreView store, JournalName agent) {
    return biography(agent, List.of(read(store, agent)));
  }

  /** Does the same, and lets sessions vouch for the processes that cannot be seen from here. */
  public static Biography biography(StoreView store, JournalName agent, SignsOfLifeReader signs) {
    return Biography.of(
        agent.id(),
        SyncSpaces.scopeOf(agent.space()),
        List.of(read(store, agent)),
        held -> signs.probe(held).provenAlive() ? ProcessLife.RUNNING : ProcessLife.UNKNOWN);
  }

  /** Reads the current journal of an agent, which is blank if there is none. */
  public static AgentState read(StoreView store, JournalName agent) {
    return new JournalReader<>(KIND, store)
        .read(agent)
        .map(JournalReader.Reading::state)
        .orElseGet(AgentState::new);
  }

  /** Reads the archived journals of an agent too. */
  public static Biography wholeBiography(StoreView store, JournalName agent) {
    List<AgentState> journals = new ArrayList<>();
    new JournalReader<>(KIND, store)
        .readAll(agent, past -> journals.add(past.state()))
        .ifPresent(present -> journals.add(present.state()));
    // Do not sort by epoch, which starts again at 1 once a cleanup has deleted the agent's
    // tombstone.
    return biography(agent, journals);
  }

  @Override
  public AgentState empty() {
    return new AgentState();
  }

  @Override
  public AgentState startingAt(AgentRecord head) {
    return AgentState.startingAt((Head) head);
  }

  @Override
  public AgentRecord firstHead() {
    return Head.FIRST;
  }

  @Override
  public byte[] encode(AgentRecord record) {
    return AgentRecordCodec.encode(record);
  }

  @Override
  public AgentRecord decode(byte[] bytes) throws DamagedRecordException, UnknownFormatException {
    return AgentRecordCodec.decode(bytes);
  }
}
