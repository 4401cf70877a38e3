package io.agentsync.internal.barrier;

import io.agentsync.internal.session.SpecCache;
import io.agentsync.internal.synchronizer.EnvironmentVariables;
import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.SyncOptions;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Validates the arguments of a call and turns them into the {@link Spec} that the caller expects.
 */
final class ExpectedSpecs {

  /** Agents that arrive without waiting, such as coding agents, tend to be minutes apart. */
  private static final Duration ARRIVAL_TIMEOUT = Duration.ofMinutes(30);

  private final Optional<String> run;
  private final SpecCache specs;

  ExpectedSpecs(Optional<String> run, SpecCache specs) {
    this.specs = specs;
    this.run = run;
  }

  /**
   * Returns the spec that an agent expects.
   *
   * @param timeout the timeout to use if the options do not set one
   */
  Spec of(String agent, Set<String> agents, SyncOptions options, Duration timeout) {
    Spec spec = specs.of(agent, agents, rule(options), options.timeout().orElse(timeout));
    requireRunForRound(options);
    if (options.atLeast().isPresent()) {
      spec.requireAtLeast(options.atLeast().get());
    }
    return agents.contains(agent) ? spec : spec.withCallerAdded();
  }

  /** Like {@link #of}, for an agent that does not wait. Returns empty if it names no agents. */
  Optional<Spec> ofArrival(String agent, Set<String> agents, SyncOptions options) {
    Names.require("agent ID", agent);
    requireRunForRound(options);
    return InternalModel.require("agents", agents).isEmpty()
        ? Optional.empty()
        : Optional.of(of(agent, agents, options, ARRIVAL_TIMEOUT));
  }

  /** Like {@link #of}, for a declaration, which has no calling agent to add to the set. */
  Spec declared(Set<String> agents, SyncOptions options, Duration timeout) {
    Names.requireAll("agent ID", agents);
    Spec spec = new Spec(agents, rule(options), options.timeout().orElse(timeout));
    if (options.atLeast().isPresent()) {
      throw new InvalidRequestException(
          "atLeast(%d) cannot be used when declaring a sync point. Set it when each agent arrives."
              .formatted(options.atLeast().get()));
    }
    return spec;
  }

  void requireRunForRound(SyncOptions options) {
    if (InternalModel.require("options", options).round().isPresent() && run.isEmpty()) {
      throw new InvalidRequestException(
          "Round %d was specified, but rounds require a job or a run. Use job(...), or set a run with builder().run(...) or the environment variable %s."
              .formatted(options.round().get(), EnvironmentVariables.RUN));
    }
  }

  private static CompletionRule rule(SyncOptions options) {
    return InternalModel.require("options", options).quorum().isPresent()
        ? CompletionRule.quorum(options.quorum().getAsInt())
        : CompletionRule.ALL;
  }
}
