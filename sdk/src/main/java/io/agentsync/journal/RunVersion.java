package io.agentsync.journal;

import java.util.List;
import java.util.Optional;

/**
 * The state of all journals of one run or job. See {@link JournalStore#runVersions}.
 *
 * @param run the name of the run or job
 * @param version changes whenever one of its journals is created, changed or removed
 * @param journals the names of those journals, if the engine has found them at no extra cost
 */
public record RunVersion(String run, long version, Optional<List<JournalName>> journals) {

  /** Returns a journal's share of a version, which is the sum of the shares of all journals. */
  public static long share(long name, long state) {
    return mix(mix(name) + state);
  }

  /** Spreads each bit over the result, so that changes in two journals cannot cancel out. */
  private static long mix(long value) {
    long mixed = (value ^ (value >>> 32)) * 0x9E3779B97F4A7C15L;
    mixed = (mixed ^ (mixed >>> 29)) * 0xBF58476D1CE4E5B9L;
    return mixed ^ (mixed >>> 32);
  }
}
