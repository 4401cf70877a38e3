package io.agentsync.internal.job;

import io.agentsync.internal.command.ResultReview;
import io.agentsync.internal.job.InputFiles.Named;
import io.agentsync.internal.origin.FileTimes;
import io.agentsync.internal.origin.JobWork;
import io.agentsync.internal.origin.JobWork.Author;
import io.agentsync.internal.origin.JobWork.Order;
import io.agentsync.internal.origin.WatchedFiles;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.Origin.Effect;
import io.agentsync.model.report.Origin.NamedFile;
import io.agentsync.model.report.StageCall;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which results of a Java stage are repeated because a file in their input has changed
 * (JOB-16). Every change counts, except in the stage's own output, and except what this stage or a
 * later one has left. Unlike the tool's review, it never stops to ask.
 */
final class InputReview implements ResultReview {

  /** A file in the input of a result, and what its worker has seen of it. */
  private record Use(Stored result, Named file, NamedFile then) {}

  private final InputFiles files;
  private final WatchedFiles watched;

  /** A changed file for each input that is repeated. */
  private final SortedMap<Integer, Path> outdated = new TreeMap<>();

  private final Map<Integer, Map<String, NamedFile>> noted = new HashMap<>();
  private @Nullable Instant firstCall;

  InputReview(InputFiles files) {
    this.files = files;
    this.watched = files.watched;
  }

  /** Returns the changed files that the last judgment has found, by the position of their input. */
  SortedMap<Integer, Path> outdated() {
    return outdated;
  }

  @Override
  public Optional<StageCall> call() {
    return Optional.empty();
  }

  @Override
  public Decision judge(Records records) {
    outdated.clear();
    noted.clear();
    JobWork job =
        new JobWork(files.stage, records.works(), files.job::histories, files.ids(), watched);
    Map<Path, List<Use>> uses = new LinkedHashMap<>();
    for (Stored result : records.results()) {
      Map<String, NamedFile> seen = result.origin().files();
      for (Named file : files.of(result.input())) {
        NamedFile memo = seen.get(file.memoKey());
        if (memo != null) {
          files.digests.remember(memo.found());
        }
        NamedFile then = seen.get(file.key());
        if (then == null) {
          adoptIfUntouched(result, file);
        } else {
          uses.computeIfAbsent(file.path(), any -> new ArrayList<>(1))
              .add(new Use(result, file, then));
        }
      }
    }
    uses.forEach((file, ofFile) -> {
      if (!Thread.currentThread().isInterrupted()) {
        review(file, ofFile, job);
      }
    });
    noted.keySet().removeAll(outdated.keySet());
    Map<Integer, Origin> accepted = new HashMap<>();
    noted.forEach((input, some) -> accepted.put(input, Origin.NONE.withFiles(some)));
    return new Proceed(Set.copyOf(outdated.keySet()), accepted, Map.of());
  }

  private void review(Path file, List<Use> uses, JobWork job) {
    boolean output = isOutput(file, uses, job);
    if (output) {
      watched.skip(file);
      if (files.isShared(file) || watched.holds(file, uses.getFirst().then().left())) {
        return;
      }
    }
    watched.readAll(List.of(file));
    for (Use use : uses) {
      long end = job.endOf(use.result().workers());
      if (watched.hasChanged(file, use.then().left())
          && (output ? wasReplacedUpstream(use, end, job) : !isProgress(file, end, job))) {
        outdated.put(use.result().input(), file);
      }
      noteMemo(use.result(), use.file());
    }
  }

  /** Workers that have all seen one change of a shared file may have watched a user save it. */
  private boolean isOutput(Path file, List<Use> uses, JobWork job) {
    List<String> workers = uses.getFirst().result().workers();
    if (job.ownWrites(file, workers).anyMatch(it -> it.write().effect() == Effect.CREATED)) {
      return true;
    }
    return uses.stream().allMatch(it -> it.then().written())
        && (!files.isShared(file)
            || uses.stream().map(it -> it.then().left()).distinct().count() > 1);
  }

  /** Returns whether this stage or a later one has made a file what it is, after a time. */
  private boolean isProgress(Path file, long after, JobWork job) {
    Author writer = job.writerOf(file).filter(it -> it.at() >= after).orElse(null);
    if (writer != null) {
      return !isUpstream(writer);
    }
    // A later stage need not have the file in its input.
    return job.runningAtChangeOf(file)
        .filter(it -> it.order() != Order.SAME && !isUpstream(it) && it.at() >= after)
        .isPresent();
  }

  /** Returns whether an earlier stage has written over this stage's output after a time. */
  private boolean wasReplacedUpstream(Use use, long after, JobWork job) {
    Path file = use.file().path();
    Optional<Author> writer = job.writerOf(file);
    if (writer.isEmpty() && use.then().effect() != Effect.CREATED) {
      // The stage that makes a file for this one to change need not have it in its input.
      writer = job.runningAtChangeOf(file);
    }
    return writer.filter(it -> isUpstream(it) && it.at() >= after).isPresent()
        && !job.wasAppendedTo(file);
  }

  /** In a loop, the next round of an earlier stage comes after this call. */
  private boolean isUpstream(Author author) {
    return author.order() == Order.EARLIER
        && !files.job.hasYetToReach(author.stage(), author.worker());
  }

  /** A result without a version of a file was made from the present one, if that is older. */
  private void adoptIfUntouched(Stored result, Named file) {
    FileTimes times = FileTimes.ofRegular(file.path());
    if (!times.isRegularFile() || times.mayHaveChangedAfter(firstCall())) {
      return;
    }
    watched.readNew(List.of(file.path()));
    watched.digestOf(file.path()).ifPresent(it -> note(result, file.key(), it));
    noteMemo(result, file);
  }

  private Instant firstCall() {
    if (firstCall == null) {
      firstCall = files.job.firstCallOf(files.stage).orElse(Instant.EPOCH);
    }
    return firstCall;
  }

  /** Otherwise, a large file that has only been touched would be read in every run. */
  private void noteMemo(Stored result, Named file) {
    files.digests.memoOf(file.path()).ifPresent(it -> note(result, file.memoKey(), it));
  }

  private void note(Stored result, String key, String version) {
    NamedFile entry = NamedFile.read(version);
    if (!entry.equals(result.origin().files().get(key))) {
      noted.computeIfAbsent(result.input(), any -> new HashMap<>()).put(key, entry);
    }
  }
}
