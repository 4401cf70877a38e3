package io.agentsync.cli.command.agent;

import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.origin.WorkNotes;
import io.agentsync.cli.render.agent.GatherReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lets a stage notice when the results in a directory that it names have changed (JOB-16). */
final class SavedResults {

  /** The name under which the saving is recorded. */
  private static final String AGENT = "results:saved";

  private SavedResults() {}

  /** Returns the files that the indexes of a directory list. No directory is scanned. */
  static List<Path> in(Path directory) {
    try {
      return Stream.concat(
              ResultsDirectory.listedIn(directory).stream(),
              OutfileTemplate.listedIn(directory).stream())
          .distinct()
          .map(directory::resolve)
          .toList();
    } catch (IOException | IllegalArgumentException unreadable) {
      return List.of();
    }
  }

  /** Saves the results of a stage, and records that in its job if any have changed. */
  static <T> T noting(Invocation call, GatherReport report, Path directory, Supplier<T> saving) {
    if (!call.scope().isJob()) {
      return saving.get();
    }
    List<String> before = indexes(directory);
    long began = System.currentTimeMillis();
    try {
      return saving.get();
    } finally {
      if (!indexes(directory).equals(before)) {
        WorkNotes.record(
            call.admin(),
            report.outcome().syncId(),
            AGENT,
            new WorkNotes(call).ofSaving(directory, began));
      }
    }
  }

  private static List<String> indexes(Path directory) {
    List<String> lines = new ArrayList<>();
    try {
      for (String index : List.of(ResultsDirectory.INDEX, OutfilePaths.INDEX)) {
        lines.addAll(ResultFiles.readIndex(directory.resolve(index)));
      }
    } catch (IOException e) {
      // Saving reports that.
    }
    return lines;
  }
}
