package io.agentsync.internal.syncpoint;

import io.agentsync.model.Durations;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.text.Phrases;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a generation needs to complete. It is opened with one spec; each caller may bring its own as
 * its view, which has to agree (SP-2). Immutable, and shared by many calls and threads.
 */
public final class Spec {

  private final Set<String> required;
  private final CompletionRule rule;
  private final Duration timeout;

  /** Only for the diagnosis, so two specs can be equal although they differ in this. */
  private final boolean callerAdded;

  /** Remembers the last spec that implied this one. A race only costs another comparison. */
  private @Nullable Spec impliedBy;

  /**
   * Creates a spec.
   *
   * @param timeout how long the generation may take from the first arrival
   * @throws InvalidRequestException if no agent is required, or the quorum is not possible
   */
  public Spec(Collection<String> required, CompletionRule rule, Duration timeout) {
    this.required = Names.sorted(required);
    this.rule = rule;
    this.timeout = timeout;
    this.callerAdded = false;
    if (required.isEmpty()) {
      throw new InvalidRequestException(
          "The set of required agents is empty. Specify at least one agent.");
    }
    if (rule instanceof CompletionRule.Quorum quorum
        && (quorum.least() < 1 || quorum.least() > required.size())) {
      throw new InvalidRequestException(
          "A quorum of %d is not possible with %s"
              .formatted(quorum.least(), validRange(required.size())));
    }
  }

  private Spec(Set<String> workers, Duration timeout) {
    this.required = Names.sorted(workers);
    this.rule = CompletionRule.ALL;
    this.timeout = timeout;
    this.callerAdded = false;
  }

  private Spec(Spec view) {
    this.required = view.required;
    this.rule = view.rule;
    this.timeout = view.timeout;
    this.impliedBy = view.impliedBy;
    this.callerAdded = true;
  }

  /** Returns this view for a caller whose own list lacks its name. */
  public Spec withCallerAdded() {
    return new Spec(this);
  }

  boolean isCallerAdded() {
    return callerAdded;
  }

  /** Returns the spec of a gather, which may not know any of its workers yet. */
  static Spec ofWorkers(Set<String> workers, Duration timeout) {
    return new Spec(workers, timeout);
  }

  /**
   * Checks the minimum number of agents needed to continue at the deadline (SP-20).
   *
   * @throws InvalidRequestException if fewer agents are required, or there is a quorum
   */
  public void requireAtLeast(int agents) {
    if (rule instanceof CompletionRule.Quorum quorum) {
      throw new InvalidRequestException(
          "\"At least %d\" cannot be combined with a quorum of %d, which already ends the wait without the full team. Use one or the other."
              .formatted(agents, quorum.least()));
    }
    if (agents > required.size()) {
      throw new InvalidRequestException(
          "\"At least %d\" is not possible with %s".formatted(agents, validRange(required.size())));
    }
  }

  private static String validRange(int teamSize) {
    return teamSize == 1
        ? "1 agent. Use 1, or add agents to the team."
        : "%d agents. Use a number from 1 to %d.".formatted(teamSize, teamSize);
  }

  /** Returns the view of an agent, which always requires that agent itself. */
  public static Spec viewOf(
      String agent, Collection<String> agents, CompletionRule rule, Duration timeout) {
    if (agents.isEmpty()) {
      return new Spec(Set.of(), rule, timeout);
    }
    TreeSet<String> required = new TreeSet<>(agents);
    required.add(agent);
    return new Spec(required, rule, timeout);
  }

  /** Returns the required agents, sorted. */
  public Set<String> required() {
    return required;
  }

  public CompletionRule rule() {
    return rule;
  }

  public Duration timeout() {
    return timeout;
  }

  /** Returns whether this agrees with a caller's view: same rule, and at least its agents. */
  @SuppressWarnings("ReferenceEquality") // The same objects come again and again.
  public boolean implies(Spec view) {
    if (view == this || view.impliedBy == this) {
      return true;
    }
    boolean implied = rule.equals(view.rule) && required.containsAll(view.required);
    if (implied) {
      view.impliedBy = this;
    }
    return implied;
  }

  /** Returns the quorum; empty if all agents have to arrive. */
  public Optional<Integer> quorum() {
    return rule instanceof CompletionRule.Quorum quorum
        ? Optional.of(quorum.least())
        : Optional.empty();
  }

  public String words() {
    String agents = Phrases.few(required);
    return rule instanceof CompletionRule.Quorum quorum
        ? "%d of the agents %s".formatted(quorum.least(), agents)
        : (required.size() == 1 ? "the agent " : "the agents ") + agents;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof Spec spec
            && rule.equals(spec.rule)
            && timeout.equals(spec.timeout)
            && required.equals(spec.required));
  }

  @Override
  public int hashCode() {
    return Objects.hash(required, rule, timeout);
  }

  @Override
  public String toString() {
    return words() + " within " + Durations.format(timeout);
  }
}
