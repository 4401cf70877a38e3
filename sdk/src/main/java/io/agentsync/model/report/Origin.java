package io.agentsync.model.report;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What the result of a command was made from, apart from the words of its command line (JOB-16).
 *
 * @param directory where it was made, if its store is shared by all of a user's projects
 * @param files the files that the command line has named, by the position of their word
 */
public record Origin(Optional<String> directory, Map<Integer, NamedFile> files) {

  public static final Origin NONE = new Origin(Optional.empty(), Map.of());

  /**
   * What one command has seen of a file.
   *
   * @param digest its contents before the command; empty if it did not exist yet
   * @param written whether it was created or written while the command was running
   */
  public record NamedFile(String digest, boolean written) {}

  public boolean isEmpty() {
    return directory.isEmpty() && files.isEmpty();
  }

  /** Returns this origin with all that a later one states. */
  public Origin updatedBy(Origin later) {
    Map<Integer, NamedFile> all = new HashMap<>(files);
    all.putAll(later.files);
    return new Origin(later.directory.or(() -> directory), all);
  }

  /** Returns whether the other origin would change nothing. */
  public boolean includes(Origin other) {
    return (other.directory.isEmpty() || other.directory.equals(directory))
        && files.entrySet().containsAll(other.files.entrySet());
  }
}
