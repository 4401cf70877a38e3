package io.agentsync.model.report;

import io.agentsync.model.report.Origin.Effect;
import java.util.List;

/**
 * When a command or a Java worker was running, and which of its files have changed meanwhile
 * (JOB-16). The command may have failed. Times are in milliseconds since 1970, on the clock that
 * stamps the files. They are equal for a Java worker that is not taken for the writer of any other
 * file.
 *
 * @param run the run of {@code resume}, as in a {@link StageCall}; 0 if there was none
 */
public record CommandWork(long run, long from, long to, List<Write> writes) {

  /**
   * A change of a file.
   *
   * @param path a digest of its absolute path
   * @param relativePath a digest of its path from the stage's directory, which survives a move of
   *     the project
   * @param left its version afterwards
   */
  public record Write(String path, String relativePath, Effect effect, String left) {}

  /** The work of one worker of a stage. */
  public record By(String worker, CommandWork work) {}
}
