package io.agentsync.model.text;

import java.util.List;
import java.util.Optional;

/**
 * Where a wait takes place: in a job, in a run, or in neither. A job is a run that owns its agents.
 * A job and a run with the same name have nothing in common (JOB-1).
 *
 * @param run the name of the run, or the ID of the job
 */
public record Scope(Optional<String> run, boolean isJob) {
  /** Outside all runs and jobs. */
  public static final Scope NONE = new Scope(Optional.empty(), false);

  /** Returns the scope of a run, or {@link #NONE}. */
  public static Scope ofRun(Optional<String> name) {
    return new Scope(name, false);
  }

  public static Scope ofJob(String id) {
    return new Scope(Optional.of(id), true);
  }

  /** Returns the ID, if this is a job. */
  public Optional<String> job() {
    return isJob ? run : Optional.empty();
  }

  /** Returns the ID of the job or the name of the run, for a scope that has to be one of these. */
  public String id() {
    return run.orElseThrow();
  }

  /** Returns "job" or "run". */
  public String noun() {
    return isJob ? "job" : "run";
  }

  /** Returns the name of a wait for a log that concurrent jobs share, as in {@code g in job 7}. */
  public String inLog(String wait) {
    return isJob ? wait + " in job " + id() : wait;
  }

  /** Adds the job to sentences for such a log, if they do not name it themselves. */
  public String withJob(String sentences) {
    return isJob ? sentences + " (job " + id() + ")" : sentences;
  }

  /**
   * Returns the name of an agent or a wait as tables show it: {@code writer} for {@code writer-<the
   * run>}. A run of one or two characters stays, because {@code worker-1} in run 1 is probably one
   * of several workers.
   */
  public String shortName(String name) {
    return run.isPresent() && run.get().length() > 2 ? withoutRun(name) : name;
  }

  /** Removes the run from a name in which it is a word of its own, but not the only word. */
  public String withoutRun(String name) {
    if (run.isEmpty()) {
      return name;
    }
    String word = run.get();
    for (int at = name.lastIndexOf(word); at >= 0; at = name.lastIndexOf(word, at - 1)) {
      int end = at + word.length();
      if (isBoundary(name, at - 1) && isBoundary(name, end) && name.length() > word.length() + 1) {
        return at == 0 ? name.substring(end + 1) : name.substring(0, at - 1) + name.substring(end);
      }
    }
    return name;
  }

  private static boolean isBoundary(String name, int index) {
    return index < 0 || index >= name.length() || !Character.isLetterOrDigit(name.charAt(index));
  }

  /** Returns the arguments that select this scope in {@code sync-diag}. */
  public List<String> arguments() {
    return run.isPresent() ? List.of("--" + noun(), run.get()) : List.of();
  }

  // Written by hand, because the JVM takes milliseconds to link the generated methods.
  @Override
  public boolean equals(Object other) {
    return other instanceof Scope scope && isJob == scope.isJob && run.equals(scope.run);
  }

  @Override
  public int hashCode() {
    return 31 * run.hashCode() + Boolean.hashCode(isJob);
  }
}
