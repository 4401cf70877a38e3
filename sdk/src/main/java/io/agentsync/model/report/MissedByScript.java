package io.agentsync.model.report;

import java.util.List;
import java.util.Optional;

/**
 * The generations that have continued without a script before its arrival.
 *
 * @param needed those that were forced without it or excused it, in order
 * @param quorum the previous generation, if it reached its quorum while the script was on its way
 *     to its first arrival
 */
public record MissedByScript(List<Long> needed, Optional<Long> quorum) {

  public static final MissedByScript NONE = new MissedByScript(List.of(), Optional.empty());
}
