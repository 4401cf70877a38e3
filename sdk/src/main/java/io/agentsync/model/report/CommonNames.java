package io.agentsync.model.report;

import io.agentsync.model.text.Scope;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The names under which agents or waits are added up across jobs and runs: {@code writer} for every
 * {@code writer-<the run>}.
 */
public final class CommonNames {

  /** Up to this many runs may simply have different teams. */
  private static final int FEW_RUNS = 3;

  private final Map<String, Set<Scope>> byName = new HashMap<>();
  private final Map<String, Set<Scope>> byStem = new HashMap<>();
  private final Set<ScopedName> oneOffs = new HashSet<>();

  /** Takes each name with every job or run in which it is used. */
  public CommonNames(Collection<ScopedName> uses) {
    for (ScopedName use : uses) {
      byName.computeIfAbsent(use.id(), any -> new HashSet<>()).add(use.scope());
      byStem.computeIfAbsent(stem(use), any -> new HashSet<>()).add(use.scope());
    }
    for (ScopedName use : uses) {
      if (isUsedOnce(use)) {
        oneOffs.add(use);
      }
    }
    if (oneOffs.stream().map(ScopedName::scope).distinct().count() <= FEW_RUNS) {
      oneOffs.clear();
    }
  }

  /** Returns a name without its run, unless other runs use the whole name too. */
  public String of(ScopedName use) {
    if (recurs(byName, use.id())) {
      return use.id();
    }
    return recurs(byStem, stem(use)) ? stem(use) : use.scope().shortName(use.id());
  }

  /** Returns whether only one run uses a name, in a store where runs keep bringing new names. */
  public boolean isOneOff(ScopedName use) {
    return oneOffs.contains(use);
  }

  /** Returns whether a name is used in a run, and in no other. */
  public boolean isUsedOnce(ScopedName use) {
    return use.scope().run().isPresent() && !recurs(byName, use.id()) && !recurs(byStem, stem(use));
  }

  private static String stem(ScopedName use) {
    return use.scope().withoutRun(use.id());
  }

  private static boolean recurs(Map<String, Set<Scope>> scopes, String name) {
    return scopes.getOrDefault(name, Set.of()).size() > 1;
  }
}
