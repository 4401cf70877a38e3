package io.agentsync.model.report;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What the result of a command was made from, apart from the words of its command line (JOB-16).
 *
 * @param files what the command line has mentioned, by a key that begins with the position of its
 *     word; for a Java worker, the files in its input
 * @param input for a batch, the digests of its command and of the result's input
 * @param kept whether the user has accepted the result in spite of a change
 * @param work what the command has done. The stage remembers that even without the result.
 */
public record Origin(
    Place place,
    Map<String, NamedFile> files,
    Optional<String> input,
    boolean kept,
    Optional<CommandWork> work) {

  public static final Origin NONE =
      new Origin(Place.NONE, Map.of(), Optional.empty(), false, Optional.empty());

  /**
   * Where a result was made, if its store is shared by several projects or worktrees.
   *
   * @param directory the directory of {@code resume}, or else of the stage
   * @param own the directory of the stage, if that was another
   * @param worktree Git's name for the worktree
   */
  public record Place(Optional<String> directory, Optional<String> own, Optional<String> worktree) {

    public static final Place NONE =
        new Place(Optional.empty(), Optional.empty(), Optional.empty());

    public boolean isEmpty() {
      return directory.isEmpty() && worktree.isEmpty();
    }
  }

  /** What has become of a file while a command was running. */
  public enum Effect {
    READ,
    CREATED,
    APPENDED,
    REWRITTEN
  }

  /**
   * What one command has seen of a file.
   *
   * @param found its version before the command; empty if it did not exist yet
   * @param left its version after the command
   */
  public record NamedFile(String found, String left, Effect effect) {

    /** Stands for contents that are not known, and equals no version. */
    public static final String UNKNOWN = "?";

    public static NamedFile read(String version) {
      return new NamedFile(version, version, Effect.READ);
    }

    public boolean written() {
      return effect != Effect.READ;
    }
  }

  /** Returns the origin that only adds some work to the history of a stage. */
  public static Origin of(CommandWork work) {
    return new Origin(Place.NONE, Map.of(), Optional.empty(), false, Optional.of(work));
  }

  public boolean isEmpty() {
    return place.isEmpty() && files.isEmpty() && input.isEmpty() && !kept && work.isEmpty();
  }

  /** Returns this origin with other files, and without its work. */
  public Origin withFiles(Map<String, NamedFile> other) {
    return new Origin(place, other, input, kept, Optional.empty());
  }

  /** Returns this origin with all that a later one states about the result. */
  public Origin updatedBy(Origin later) {
    Map<String, NamedFile> all = new HashMap<>(files);
    all.putAll(later.files);
    return new Origin(
        later.place.isEmpty() ? place : later.place,
        all,
        later.input.or(() -> input),
        kept || later.kept,
        Optional.empty());
  }

  /** Returns whether the other origin would change nothing about the result. */
  public boolean includes(Origin other) {
    return (other.place.isEmpty() || other.place.equals(place))
        && (other.input.isEmpty() || other.input.equals(input))
        && (kept || !other.kept)
        && files.entrySet().containsAll(other.files.entrySet());
  }
}
