package io.agentsync.internal.syncpoint.explorer;

import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.DeclareOperation;
import io.agentsync.internal.syncpoint.JoinOperation.FindGeneration;
import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.syncpoint.Lookback;
import io.agentsync.internal.syncpoint.Membership;
import io.agentsync.internal.syncpoint.Operation;
import io.agentsync.internal.syncpoint.RepairOperation;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.SyncRepair;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * What one process does, and how often. {@code a'} is a second process of the agent {@code a}.
 *
 * @param least the number of agents with which it goes on at the deadline; empty for all
 */
record Part(String name, Kind kind, Set<String> view, int times, Optional<Integer> least) {

  enum Kind {
    AGENT,
    /** An agent that comes and goes: if its call is killed, it makes the same call again. */
    VISITOR,
    /** The same, but its calls do not say which outcomes it knows, unless they are refused. */
    FORGETFUL,
    DECLARE,
    FORCE,
    ABORT,
    CLEAN,
    ROTATE,
    /** Deletes the history, and then the tombstone. */
    PRUNE
  }

  private static final String POINT = "point";
  private static final String STORE = "store";

  private Part(String name, Kind kind, Set<String> view, int times) {
    this(name, kind, view, times, Optional.empty());
  }

  static Part agent(String name, Set<String> view, int calls) {
    return new Part(name, Kind.AGENT, view, calls);
  }

  /** Returns an agent that goes on with two agents at the deadline (SP-20). */
  static Part inCompany(String name, Set<String> view) {
    return new Part(name, Kind.AGENT, view, 1, Optional.of(2));
  }

  static Part visitor(String name, Set<String> view, int calls) {
    return new Part(name, Kind.VISITOR, view, calls);
  }

  static Part forgetful(String name, Set<String> view, int calls) {
    return new Part(name, Kind.FORGETFUL, view, calls);
  }

  /** Joins without a view of its own. */
  static Part joining(String name, int calls) {
    return new Part(name, Kind.AGENT, Set.of(), calls);
  }

  static Part once(Kind kind) {
    return new Part(kind.name().toLowerCase(Locale.ROOT), kind, Set.of(), 1);
  }

  static Part declaring(Set<String> agents) {
    return new Part("declare", Kind.DECLARE, agents, 1);
  }

  String agent() {
    return name.replace("'", "");
  }

  boolean removes() {
    return kind == Kind.CLEAN || kind == Kind.ROTATE;
  }

  boolean isAgent() {
    return kind == Kind.AGENT || comesAndGoes();
  }

  boolean comesAndGoes() {
    return kind == Kind.VISITOR || kind == Kind.FORGETFUL;
  }

  Operation<?> operation(String session, Lookback lookback) {
    return switch (kind) {
      case AGENT -> new FindGeneration(call(Optional.of(session), lookback));
      case VISITOR, FORGETFUL -> new FindGeneration(call(Optional.empty(), lookback));
      case DECLARE -> new DeclareOperation(POINT, "store", spec(view), false, Optional.empty());
      case FORCE -> RepairOperation.of(POINT, STORE, new SyncRepair.Force(Optional.empty()), name);
      case ABORT -> RepairOperation.of(POINT, STORE, new SyncRepair.Abort(Optional.empty()), name);
      case CLEAN, ROTATE, PRUNE -> throw new IllegalStateException("a removal is no operation");
    };
  }

  private JoinRequest call(Optional<String> session, Lookback lookback) {
    Optional<Spec> mine =
        view.isEmpty()
            ? Optional.empty()
            : Optional.of(Spec.viewOf(agent(), view, CompletionRule.ALL, Duration.ofSeconds(1)));
    return new JoinRequest(
        POINT,
        STORE,
        agent(),
        session,
        lookback,
        mine,
        Optional.empty(),
        least,
        ArrivalStatus.OK,
        Optional.empty(),
        false,
        Membership.NONE,
        Caller.UNKNOWN);
  }

  private static Spec spec(Set<String> agents) {
    return new Spec(agents, CompletionRule.ALL, Duration.ofSeconds(1));
  }
}
