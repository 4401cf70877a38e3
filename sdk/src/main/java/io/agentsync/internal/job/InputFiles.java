package io.agentsync.internal.job;

import io.agentsync.internal.machine.OwnProcess;
import io.agentsync.internal.origin.PathIds;
import io.agentsync.internal.origin.StampedDigests;
import io.agentsync.internal.origin.WatchedFiles;
import io.agentsync.model.report.CommandWork;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.Origin.NamedFile;
import io.agentsync.model.report.Origin.Place;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The files in the inputs of one call of a Java stage, and what its workers do to them (JOB-16).
 * Any thread may {@link #watch} a worker.
 *
 * <p>Closing a file releases all POSIX locks that the process holds on it, which can corrupt a
 * database. So a file that is locked is left out, and one that several workers share is opened only
 * before the first of them starts.
 */
final class InputFiles {

  /** A file in an input, with its keys in an origin, which are part of the store format. */
  record Named(String id, Path path) {

    String key() {
      return "i" + id;
    }

    String memoKey() {
      return "m" + id;
    }
  }

  /** A worker that is running. */
  interface Watch {

    Watch NONE = () -> Origin.NONE;

    /** Returns the origin of its result, with its work. Call this as soon as it has ended. */
    Origin end();
  }

  private static final int ID_DIGITS = 15;

  final JobFiles job;
  final String stage;
  final StampedDigests digests = new StampedDigests();
  final WatchedFiles watched = new WatchedFiles(digests);

  private final List<List<Named>> byInput = new ArrayList<>();
  private final Set<Path> all = new HashSet<>();
  private final Set<Path> shared = new HashSet<>();
  private final boolean followsFiles;
  private final Optional<PathIds> ids;

  /**
   * Takes the paths in each input, by their digests.
   *
   * @param followsFiles whether an earlier stage may have files, which this stage may write
   */
  InputFiles(JobFiles job, String stage, List<Map<String, Path>> paths, boolean followsFiles) {
    this.job = job;
    this.stage = stage;
    this.followsFiles = followsFiles;
    boolean none = paths.stream().allMatch(Map::isEmpty);
    this.ids = none ? Optional.empty() : Optional.of(new PathIds(Path.of("")));
    Predicate<Path> locked = none ? any -> false : OwnProcess.ofPlatform().lockedFiles();
    for (Map<String, Path> ofInput : paths) {
      List<Named> files = new ArrayList<>();
      Set<Path> seen = new HashSet<>();
      ofInput.forEach((digest, path) -> {
        if (!locked.test(path)) {
          files.add(new Named(digest.substring(0, ID_DIGITS), path));
          if (seen.add(path) && !all.add(path)) {
            shared.add(path);
          }
        }
      });
      byInput.add(files);
    }
  }

  boolean any() {
    return !all.isEmpty();
  }

  List<Named> of(int input) {
    return byInput.get(input);
  }

  boolean isShared(Path file) {
    return shared.contains(file);
  }

  PathIds ids() {
    return ids.orElseThrow();
  }

  /** Reads the files of the inputs that are about to run, so that no timeout includes that. */
  void readFor(List<Integer> inputs) throws InterruptedException {
    for (int input : inputs) {
      for (Named file : of(input)) {
        watched.readNew(List.of(file.path()));
        if (Thread.interrupted()) {
          throw new InterruptedException("Interrupted while reading the files of " + stage + ".");
        }
      }
    }
    shared.forEach(watched::keepClosed);
  }

  /** Notes the state of the files of an input, just before its worker starts. */
  Watch watch(int input) {
    if (of(input).isEmpty() && !followsFiles) {
      return Watch.NONE;
    }
    job.beforeWrites();
    Map<Named, WatchedFiles.Before> before = new HashMap<>();
    of(input).forEach(it -> before.put(it, watched.before(it.path())));
    long from = System.currentTimeMillis();
    return () -> originAfter(before, from);
  }

  private Origin originAfter(Map<Named, WatchedFiles.Before> before, long from) {
    long to = System.currentTimeMillis();
    Map<String, NamedFile> files = new HashMap<>();
    List<CommandWork.Write> writes = new ArrayList<>();
    before.forEach((file, state) -> {
      NamedFile seen = watched.after(state).orElse(null);
      if (seen != null) {
        files.put(file.key(), seen);
        digests.memoOf(file.path()).ifPresent(it -> files.put(file.memoKey(), NamedFile.read(it)));
        if (!seen.found().equals(seen.left())) {
          writes.add(ids().write(file.path(), seen.effect(), seen.left()));
        }
      }
    });
    job.noteEnd(to);
    CommandWork work = new CommandWork(job.scriptRun().orElse(0L), from, to, writes);
    return new Origin(Place.NONE, files, Optional.empty(), false, Optional.of(work));
  }
}
