package io.agentsync.internal.view;

import java.util.Optional;
import java.util.Set;

/**
 * The part of a store that a whole view is about.
 *
 * @param jobs the jobs that are listed together; empty for all
 * @param runs the runs whose listings must be exact; empty for all
 */
record PassFocus(Optional<Set<String>> jobs, Optional<Set<String>> runs) {

  static final PassFocus EVERYTHING = new PassFocus(Optional.empty(), Optional.empty());
}
