package io.agentsync.internal.directory;

import io.agentsync.journal.Space;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the few runs among thousands of jobs, with which they share a directory. It opens none of
 * them, and remembers which ones lack a kind, so that a repeated search checks little more than the
 * new ones. This class is thread-safe.
 */
final class RunFinder {

  /**
   * Each search checks this many known directories again, in turn. A small store is never stale.
   */
  static final int RECHECKED = 250;

  private final DirectoryLayout layout;

  /** The directories that lacked each kind, starting with the one that was checked longest ago. */
  private final Map<String, Set<String>> lacking = new HashMap<>();

  RunFinder(DirectoryLayout layout) {
    this.layout = layout;
  }

  /** Returns the spaces of the runs that have a directory for the journals of a kind. */
  synchronized List<Space> spaces(String kind) {
    Path runs = layout.runs();
    List<String> names = StateFiles.names(runs);
    Set<String> without = lacking.computeIfAbsent(kind, any -> new LinkedHashSet<>());
    if (without.size() > names.size()) {
      without.retainAll(new HashSet<>(names));
    }
    without.stream().limit(RECHECKED).toList().forEach(without::remove);
    File parent = runs.toFile();
    List<Space> found = new ArrayList<>();
    for (String name : names) {
      if (without.contains(name)) {
        continue;
      }
      // A File needs no exception for what is missing.
      if (!new File(new File(parent, name), kind).exists()) {
        without.add(name);
      } else if (Files.isDirectory(runs.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
        DirectoryLayout.runIn(runs.resolve(name))
            .ifPresent(run -> found.add(new Space(kind, Optional.of(run))));
      }
    }
    return found;
  }
}
