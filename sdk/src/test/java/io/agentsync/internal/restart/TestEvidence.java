package io.agentsync.internal.restart;

import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentRecord.Deregister;
import io.agentsync.internal.registry.AgentRecord.Register;
import io.agentsync.internal.registry.AgentRecord.StatusChange;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.AgentStop;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.RegistrationPeriod;
import io.agentsync.internal.registry.SignsOfLife.SessionLife;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Domain;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Moment;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The registry and the sessions that {@link RestartRule} sees, built from real records. */
public final class TestEvidence implements RestartFacts {

  static final Domain HERE = new Domain("boot-1", Optional.empty());
  private static final Profile PROFILE = new Profile("", Set.of(), Map.of());

  private final Map<String, AgentState> agents = new HashMap<>();
  private final Map<String, SessionLife> lives = new HashMap<>();
  private final Map<String, Moment> starts = new HashMap<>();
  private final Map<String, String> writers = new HashMap<>();
  private final Map<AgentProcess, SessionLife> processes = new HashMap<>();
  private final Set<String> ended = new HashSet<>();
  private final Set<String> refused = new HashSet<>();
  private final Set<String> objects = new HashSet<>();
  private final Map<String, Moment> heartbeats = new HashMap<>();
  private final String own;
  private int records;

  /** Creates what the process with the given session knows. */
  public TestEvidence(String own) {
    this.own = own;
  }

  public static Moment at(long seconds) {
    return at(seconds, HERE);
  }

  static Moment at(long seconds, Domain clock) {
    return new Moment(Instant.ofEpochSecond(seconds), Optional.of(clock), seconds * 1_000_000_000);
  }

  /** Adds a session, or changes its life. */
  public void session(String id, Moment began, SessionLife life) {
    starts.put(id, began);
    lives.put(id, life);
  }

  /** Gives the process of an expired session a new one. */
  public void reconnect(String expired, String next) {
    session(next, starts.get(expired), SessionLife.ALIVE);
    lives.put(expired, SessionLife.ALIVE);
    writers.put(next, expired);
  }

  /** Notes that a session has been refused the name that it registers next. */
  public void refuse(String session) {
    refused.add(session);
  }

  /** Gives the own process a {@code SynchronizedAgent}. */
  public void createObject(String agent) {
    objects.add(agent);
  }

  void beat(String session, Moment at) {
    heartbeats.put(session, at);
  }

  void endProperly(String session) {
    ended.add(session);
    lives.put(session, SessionLife.DEAD);
  }

  public void register(String agent, String session, Moment at) {
    register(agent, Optional.of(session), Optional.empty(), at);
  }

  /** Registers an agent as {@code exec} does: first as its starter, and then as the command. */
  void exec(String agent, long seconds, SessionLife life) {
    for (boolean starter : List.of(true, false)) {
      AgentProcess process = new AgentProcess(processes.size(), 1, HERE, "ns", "host", starter);
      processes.put(process, life);
      register(agent, Optional.empty(), Optional.of(process), at(seconds + (starter ? 0 : 1)));
    }
  }

  private void register(
      String agent, Optional<String> session, Optional<AgentProcess> process, Moment at) {
    AgentState state = stateOf(agent);
    String op = nextOp(session.map(it -> writers.getOrDefault(it, it)).orElse("exec"));
    Optional<String> replaces = state.registration().map(Registration::op);
    state.accept(
        new Register(
            op,
            state.nextNumber(),
            replaces,
            session,
            Optional.empty(),
            process,
            PROFILE,
            at,
            session.filter(refused::remove).isPresent()));
  }

  void deregister(
      String agent, Moment at, Optional<AgentFailure> failure, Optional<AgentStop> stop) {
    String op = nextOp(current(agent).replaceFirst("-.*", ""));
    stateOf(agent).accept(new Deregister(op, current(agent), at, failure, stop));
  }

  public void deregisterAsOperator(String agent, Moment at) {
    stateOf(agent)
        .accept(
            new Deregister(
                nextOp("operator"), current(agent), at, Optional.empty(), Optional.empty()));
  }

  void reportError(String agent, Moment at, boolean stopped) {
    stateOf(agent)
        .accept(
            new StatusChange(
                nextOp("end"),
                current(agent),
                AgentStatus.ERROR,
                Optional.of("exit code 143"),
                Optional.empty(),
                Optional.empty(),
                at,
                Optional.empty(),
                false,
                ErrorDetail.NONE,
                stopped,
                Optional.empty()));
  }

  private String current(String agent) {
    return stateOf(agent).registration().orElseThrow().op();
  }

  private String nextOp(String writer) {
    records++;
    return writer + "-r" + records;
  }

  private AgentState stateOf(String agent) {
    return agents.computeIfAbsent(agent, any -> AgentState.startingAt(AgentRecord.Head.FIRST));
  }

  @Override
  public SessionLife lifeOf(String session) {
    return lives.getOrDefault(session, SessionLife.UNKNOWN);
  }

  @Override
  public SessionLife lifeOf(Registration registration) {
    return registration.session().isPresent()
        ? lifeOf(registration.session().get())
        : processes.get(registration.process().orElseThrow());
  }

  @Override
  public Optional<Moment> startOf(String session) {
    return Optional.ofNullable(starts.get(session));
  }

  @Override
  public List<RegistrationPeriod> registrationsOf(String agent) {
    return RegistrationPeriod.of(List.of(stateOf(agent)));
  }

  @Override
  public boolean hasEndedProperly(String session) {
    return ended.contains(session);
  }

  @Override
  public boolean isOwn(String session) {
    return writers.getOrDefault(session, session).equals(own);
  }

  @Override
  public boolean hasObjectFor(String agent) {
    return objects.contains(agent);
  }

  @Override
  public Moment lastSeen(String agent, Registration registration) {
    return registration.session().map(heartbeats::get).orElse(registration.lastSeen());
  }
}
