package io.agentsync.journal;

import java.util.Optional;

/**
 * A namespace for journals of one kind, such as sync points. Each run has its own spaces. Spaces
 * are ordered by kind and then by run.
 *
 * @param kind a lowercase word such as {@code syncpoints}
 * @param run the name of the run, which follows the rules of {@link io.agentsync.model.Names}, or
 *     empty for a space outside any run
 */
public record Space(String kind, Optional<String> run) implements Comparable<Space> {

  /** Returns the space of the given kind that is outside any run. */
  public static Space of(String kind) {
    return new Space(kind, Optional.empty());
  }

  /** Returns the name of the journal with the given ID in this space. */
  public JournalName journal(String id) {
    return new JournalName(this, id);
  }

  /** Returns whether this space belongs to a job, whose ID is then the name of the run. */
  public boolean inJob() {
    return run.isPresent() && kind.startsWith("job");
  }

  /**
   * Describes this space for use in messages: {@code run <run> of <location>}, the same with {@code
   * job}, or just the location if the space is outside any run.
   */
  public String in(String location) {
    return run.isPresent() ? (inJob() ? "job " : "run ") + run.get() + " of " + location : location;
  }

  @Override
  public boolean equals(Object other) {
    return this == other
        || (other instanceof Space space && kind.equals(space.kind) && run.equals(space.run));
  }

  @Override
  public int hashCode() {
    return 31 * kind.hashCode() + run.hashCode();
  }

  @Override
  public int compareTo(Space other) {
    int byKind = kind.compareTo(other.kind);
    return byKind != 0 ? byKind : run.orElse("").compareTo(other.run.orElse(""));
  }

  @Override
  public String toString() {
    return run.isPresent() ? "runs/" + run.get() + "/" + kind : kind;
  }
}
