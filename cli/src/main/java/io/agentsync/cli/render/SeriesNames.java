package io.agentsync.cli.render;

import io.agentsync.model.report.CommonNames;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.text.Scope;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Chooses the label values for agents or waits, of which jobs and runs add only a limited number.
 */
final class SeriesNames {

  /** The value for everything without a series of its own. No name contains parentheses. */
  static final String OTHER = "(other)";

  private static final int MOST_FROM_RUNS = 50;

  private final CommonNames names;
  private final Set<String> kept = new HashSet<>();

  /**
   * Keeps all names that are used outside runs, and those that the most runs use.
   *
   * @param covered the job or run that was asked for, which keeps all its names
   */
  SeriesNames(Collection<ScopedName> uses, Scope covered) {
    names = new CommonNames(uses);
    Map<String, Integer> runs = new TreeMap<>();
    for (ScopedName use : uses) {
      if (use.scope().run().isEmpty() || use.scope().equals(covered)) {
        kept.add(names.of(use));
      } else if (!names.isOneOff(use)) {
        runs.merge(names.of(use), 1, Integer::sum);
      }
    }
    runs.entrySet().stream()
        .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
        .limit(MOST_FROM_RUNS)
        .forEach(it -> kept.add(it.getKey()));
  }

  String of(ScopedName use) {
    String name = names.of(use);
    return kept.contains(name) ? name : OTHER;
  }
}
