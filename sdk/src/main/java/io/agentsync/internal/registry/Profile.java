package io.agentsync.internal.registry;

import io.agentsync.model.AgentInfo;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The description that an agent is registered with.
 *
 * @param role may be empty
 * @param capabilities sorted; none is blank
 * @param metadata sorted by key; no key is blank
 * @param assignment empty if the agent may work in any run
 */
public record Profile(
    String role,
    Set<String> capabilities,
    Map<String, String> metadata,
    Optional<Assignment> assignment) {

  static final Profile NONE = new Profile("", Set.of(), Map.of());

  /** The key of the metadata that names the client of a coding agent. */
  static final String CLIENT = "client";

  /** The key of the metadata that marks an agent as a process that its command left running. */
  private static final String DETACHED = "agent-sync.detached";

  public Profile {
    capabilities = Names.sorted(capabilities);
    metadata = Collections.unmodifiableSortedMap(new TreeMap<>(metadata));
    if (capabilities.stream().anyMatch(String::isBlank)
        || metadata.keySet().stream().anyMatch(String::isBlank)) {
      throw new InvalidRequestException(
          "A capability or metadata key is blank. Give it a name or remove it.");
    }
  }

  /** Creates a profile without an assignment. */
  public Profile(String role, Set<String> capabilities, Map<String, String> metadata) {
    this(role, capabilities, metadata, Optional.empty());
  }

  /** Returns this profile with another assignment, or with none. */
  public Profile assigned(Optional<Assignment> work) {
    return new Profile(role, capabilities, metadata, work);
  }

  /** Returns the ID of the conversation that the agent is, if it is one. */
  public Optional<String> conversation() {
    return Optional.ofNullable(metadata.get(AgentInfo.CONVERSATION));
  }

  /** Returns this profile for another conversation, or for none. */
  public Profile inConversation(Optional<String> id) {
    return with(AgentInfo.CONVERSATION, id);
  }

  /** Returns this profile for the agent of a coding client. */
  public Profile inClient(String name) {
    return with(CLIENT, Optional.of(name));
  }

  /** Returns this profile for a process that the agent's command has left running. */
  public Profile detached() {
    return with(DETACHED, Optional.of("true"));
  }

  /** Returns whether the agent is a process that its command has left running. */
  public boolean isDetached() {
    return metadata.containsKey(DETACHED);
  }

  /** Returns this profile for whatever replaces such a process. */
  Profile attached() {
    return with(DETACHED, Optional.empty());
  }

  private Profile with(String key, Optional<String> value) {
    Map<String, String> next = new TreeMap<>(metadata);
    value.ifPresentOrElse(text -> next.put(key, text), () -> next.remove(key));
    return new Profile(role, capabilities, next, assignment);
  }

  /**
   * Returns this profile, completed by an earlier one where it says nothing. The earlier
   * conversation and assignment are not handed down.
   */
  public Profile or(Profile earlier) {
    return new Profile(
        role.isEmpty() ? earlier.role : role,
        capabilities.isEmpty() ? earlier.capabilities : capabilities,
        metadata.isEmpty() ? earlier.inConversation(Optional.empty()).metadata : metadata,
        assignment);
  }
}
