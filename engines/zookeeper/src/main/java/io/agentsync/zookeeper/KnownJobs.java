package io.agentsync.zookeeper;

import io.agentsync.journal.Space;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Remembers which children of {@link ZnodePaths#runs} hold nothing but a job, so that a search for
 * runs can skip them. This class is thread-safe.
 */
final class KnownJobs {

  /**
   * Each search checks this many jobs again, in turn, since a run may have taken the same name. A
   * small store is never stale.
   */
  static final int RECHECKED = 32;

  /** The znode names, starting with the one that was checked longest ago. */
  private final Set<String> jobs = new LinkedHashSet<>();

  /** Returns the children that a search has to check, given all of them. */
  synchronized List<String> toCheck(List<String> children) {
    jobs.retainAll(new HashSet<>(children));
    jobs.stream().limit(RECHECKED).toList().forEach(jobs::remove);
    return children.stream().filter(child -> !jobs.contains(child)).toList();
  }

  /** Notes what a child holds, and returns whether that is only a job. */
  synchronized boolean note(String child, List<String> parts) {
    List<String> kinds =
        parts.stream().filter(part -> !ZnodePaths.DIVIDED_BY_KIND.contains(part)).toList();
    boolean job =
        !kinds.isEmpty()
            && kinds.stream().allMatch(it -> new Space(it, Optional.of("any")).inJob());
    if (job) {
      jobs.add(child);
    } else {
      jobs.remove(child);
    }
    return job;
  }
}
