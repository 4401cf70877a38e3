package io.agentsync.internal.agent;

import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.session.AgentLease;
import io.agentsync.internal.session.StoreSession;
import io.agentsync.internal.synchronizer.OtherProjects;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.model.InternalModel;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Registers the agents that this process runs. Closing the context ends their leases. */
public record Leases(ScopeContext context) {

  /**
   * Registers an agent for one execution in this process, alone or together with others. An
   * existing registration keeps the values that the agent leaves at their default.
   */
  public AgentLease lease(
      String agentId,
      String role,
      String defaultRole,
      Set<String> capabilities,
      Map<String, String> metadata,
      boolean together) {
    Profile profile =
        profile(defaultRole.equals(role) ? "" : role, capabilities, metadata)
            .assigned(assignment(agentId, Optional.empty(), together));
    Profile fallback = profile(role, Set.of(), Map.of());
    return context
        .session()
        .lease(context.handle(), agentId, earlier -> profile.or(earlier).or(fallback));
  }

  /** Like the other form, but keeps the existing metadata and any value that is empty here. */
  public AgentLease lease(
      String agentId, String role, Set<String> capabilities, Optional<String> gatherId) {
    Profile profile =
        profile(role, capabilities, Map.of()).assigned(assignment(agentId, gatherId, false));
    return context.session().lease(context.handle(), agentId, profile::or);
  }

  private Optional<Assignment> assignment(
      String agentId, Optional<String> gatherId, boolean together) {
    Optional<String> directory = new OtherProjects(context).directoryOf(agentId);
    return Optional.of(new Assignment(context.run(), gatherId, together, directory));
  }

  /** Registers many agents together, as {@link StoreSession#leaseAll} describes. */
  public List<AgentLease> leaseAll(Map<String, Profile> agents) {
    Map<String, UnaryOperator<Profile>> profiles = new LinkedHashMap<>();
    agents.forEach((agent, profile) -> profiles.put(agent, earlier -> profile));
    return context.session().leaseAll(context.handle(), profiles);
  }

  public static Profile profile(
      String role, Collection<String> capabilities, Map<String, String> metadata) {
    InternalModel.requireAll("metadata", InternalModel.require("metadata", metadata).keySet());
    InternalModel.requireAll("metadata", metadata.values());
    return new Profile(
        InternalModel.require("role", role),
        Set.copyOf(InternalModel.requireAll("capabilities", capabilities)),
        metadata);
  }
}
