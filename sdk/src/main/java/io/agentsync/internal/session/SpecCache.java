package io.agentsync.internal.session;

import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.model.Names;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Creates the specs that callers expect. Agents that call with the same names share one spec, so
 * that N agents of a process cost N steps, and not N times N.
 */
public final class SpecCache {

  /** The classes of sets made by {@link Set#of} and {@link Set#copyOf}. */
  private static final Set<Class<?>> UNCHANGING =
      Set.of(Set.of("one").getClass(), Set.of("one", "two", "three").getClass());

  private volatile @Nullable Entry last;

  /**
   * A spec and the agents it was made for.
   *
   * @param given the caller's set, if that cannot change and includes the caller
   * @param names the agents, to be found fast
   */
  private record Entry(@Nullable Set<String> given, Set<String> names, Spec spec) {

    static Entry of(Set<String> agents, Spec spec) {
      boolean reusable =
          UNCHANGING.contains(agents.getClass()) && agents.size() == spec.required().size();
      return new Entry(reusable ? agents : null, new HashSet<>(spec.required()), spec);
    }

    boolean isFor(String agent, Set<String> agents, CompletionRule rule, Duration timeout) {
      return spec.rule().equals(rule)
          && spec.timeout().equals(timeout)
          && names.contains(agent)
          && holds(agent, agents);
    }

    /** Returns whether the names are these agents plus the caller, which may be one of them. */
    @SuppressWarnings("ReferenceEquality") // The very same set is known to hold the same.
    private boolean holds(String caller, @Nullable Set<String> agents) {
      if (agents == null || agents.isEmpty()) {
        // The caller gets an InvalidRequestException later.
        return false;
      }
      return agents == given
          || (agents.size() + (agents.contains(caller) ? 0 : 1) == names.size()
              && names.containsAll(agents));
    }
  }

  /**
   * Returns the spec that an agent expects. The agent always belongs to its own set.
   *
   * @throws io.agentsync.model.InvalidRequestException if an ID breaks the rule, or the set is
   *     empty
   */
  public Spec of(String agent, Set<String> agents, CompletionRule rule, Duration timeout) {
    Names.require("agent ID", agent);
    Entry entry = last;
    if (entry != null && entry.isFor(agent, agents, rule, timeout)) {
      return entry.spec();
    }
    Names.requireAll("agent ID", agents);
    Spec spec = Spec.viewOf(agent, agents, rule, timeout);
    last = Entry.of(agents, spec);
    return spec;
  }
}
