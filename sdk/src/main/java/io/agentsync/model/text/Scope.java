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

  /** Returns "job" or "run". */
  public String noun() {
    return isJob ? "job" : "run";
  }

  /** Returns the name of a wait for a log that concurrent jobs share, as in {@code g in job 7}. */
  public String inLog(String wait) {
    return isJob ? wait + " in job " + run.orElseThrow() : wait;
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
