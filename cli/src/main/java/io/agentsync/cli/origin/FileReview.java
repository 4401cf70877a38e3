package io.agentsync.cli.origin;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.agentsync.cli.origin.Mention.AtPath;
import io.agentsync.cli.origin.Mention.Form;
import io.agentsync.internal.command.ResultReview.Stored;
import io.agentsync.internal.origin.JobWork;
import io.agentsync.internal.origin.JobWork.Author;
import io.agentsync.internal.origin.JobWork.Order;
import io.agentsync.internal.origin.WatchedFiles;
import io.agentsync.model.report.Origin.Effect;
import io.agentsync.model.report.Origin.NamedFile;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides what follows from each change of something that a stage's commands have mentioned
 * (JOB-16). That depends on whose change it was:
 *
 * <ol>
 *   <li>The stage's own output may change freely, unless another of its commands has replaced it.
 *   <li>A change of a batch's input, or of a step's file by the job so far, runs it again.
 *   <li>What a later stage has left is the job's progress, and changes nothing.
 *   <li>Only the user can judge any other change.
 * </ol>
 */
final class FileReview {

  /** What follows for one result. */
  enum Verdict {
    REUSE,
    RUN_AGAIN,
    ASK,
    /** Like {@link #ASK}, but running again might overwrite the user's correction. */
    ASK_WITHOUT_REPEAT
  }

  /** Something that the command of a result has mentioned, and what it has seen of it. */
  record Use(Stored result, Mention mention, NamedFile then) {}

  /** A use that does not simply allow its result to be reused. */
  record Finding(Use use, Verdict verdict) {}

  /** How the commands of the results have treated one file. */
  private static final class Treatment {
    final NamedFile first;
    boolean created;
    boolean allWritten = true;
    boolean allAlike = true;

    Treatment(NamedFile first) {
      this.first = first;
    }
  }

  private static final byte[] SQLITE = "SQLite format 3\0".getBytes(US_ASCII);

  private final StageOrigins now;
  private final JobWork job;
  private final WatchedFiles files;
  private final boolean isStep;
  private final List<Use> uses = new ArrayList<>();
  private final Map<Path, Treatment> treatments = new HashMap<>();
  private final Map<Path, Boolean> onlyChanges = new HashMap<>();
  private final Map<Path, Boolean> databases = new HashMap<>();

  FileReview(StageOrigins now, JobWork job, List<Stored> results, Predicate<Mention> wanted) {
    this.now = now;
    this.job = job;
    this.files = now.versions.files;
    this.isStep = now.stage instanceof Stage.Step;
    for (Stored result : results) {
      Map<String, NamedFile> seen = result.origin().files();
      for (Mention mention : now.mentions.of(result.input(), seen::containsKey)) {
        NamedFile then = seen.get(mention.key());
        if (then != null && wanted.test(mention)) {
          add(new Use(result, mention, then));
        }
      }
    }
  }

  private void add(Use use) {
    uses.add(use);
    if (use.mention() instanceof AtPath at) {
      Treatment treatment = treatments.computeIfAbsent(at.path(), any -> new Treatment(use.then()));
      treatment.allAlike &= use.then().equals(treatment.first);
      treatment.created |= use.then().effect() == Effect.CREATED;
      treatment.allWritten &= use.then().written();
    }
  }

  List<Finding> findings() {
    List<Path> compared = new ArrayList<>();
    for (Use use : uses) {
      if (use.mention() instanceof AtPath at && isOfFile(use)) {
        if (isOutput(use, at) && !wasReplaced(use, at)) {
          if (!at.ofInput()) {
            files.skip(at.path());
          }
        } else {
          compared.add(at.path());
        }
      }
    }
    files.readAll(compared.stream().distinct().toList());
    return uses.stream()
        .map(it -> new Finding(it, verdictOn(it)))
        .filter(it -> it.verdict() != Verdict.REUSE)
        .toList();
  }

  private static boolean isOfFile(Use use) {
    String found = use.then().found();
    return !found.equals(Versions.PIPE) && !Versions.isOfDirectory(found);
  }

  private Verdict verdictOn(Use use) {
    if (use.then().found().equals(Versions.PIPE)) {
      return use.mention() instanceof AtPath at && at.ofInput() ? Verdict.RUN_AGAIN : Verdict.ASK;
    }
    if (use.mention() instanceof AtPath at) {
      return isOfFile(use) ? onFile(use, at) : onDirectory(use, at);
    }
    return now.versions.of(use.mention()).equals(Optional.of(use.then().found()))
        ? Verdict.REUSE
        : Verdict.ASK;
  }

  private Verdict onDirectory(Use use, AtPath at) {
    String present = now.versions.of(at).filter(Versions::isOfDirectory).orElse(Versions.DIRECTORY);
    if (List.of(Versions.DIRECTORY, use.then().found(), use.then().left()).contains(present)) {
      return Verdict.REUSE;
    }
    if (!hasOtherResults(use, job.fillersOf(at.path()))) {
      return Verdict.REUSE;
    }
    return isStep || at.ofInput() ? Verdict.RUN_AGAIN : Verdict.ASK;
  }

  /** Returns whether a directory has changed by more than the results of this and later stages. */
  private boolean hasOtherResults(Use use, List<Author> fillers) {
    long end = job.endOf(use.result().workers());
    List<Author> earlier = fillers.stream().filter(it -> it.order() == Order.EARLIER).toList();
    if (earlier.isEmpty()) {
      return false;
    }
    Author last = Collections.max(fillers, Comparator.comparingLong(Author::at));
    return switch (last.order()) {
          case EARLIER -> true;
          case SAME -> false;
          // Without resume, nothing tells a later batch from an earlier one that has a new ID.
          case LATER -> isStep && last.work().run() == 0;
        }
        || earlier.stream().anyMatch(it -> it.at() > end);
  }

  private Verdict onFile(Use use, AtPath at) {
    Path file = at.path();
    if (isOutput(use, at)) {
      return wasReplaced(use, at) && files.hasChanged(file, use.then().left())
          ? Verdict.RUN_AGAIN
          : Verdict.REUSE;
    }
    boolean unproven = isUnproven(use, at);
    if (!files.hasChanged(file, unproven ? use.then().left() : use.then().found())) {
      return Verdict.REUSE;
    }
    if (job.ownWrites(file, use.result().workers())
        .anyMatch(it -> it.write().effect() == Effect.CREATED)) {
      // The command that has created it has failed, or its result is gone.
      return wasReplaced(use, at) ? Verdict.RUN_AGAIN : Verdict.REUSE;
    }
    return at.ofInput() && !at.inText() ? Verdict.RUN_AGAIN : byAuthor(use, at, unproven);
  }

  private Verdict byAuthor(Use use, AtPath at, boolean unproven) {
    Order order = authorOf(use, at).orElse(null);
    if (unproven && order == Order.SAME) {
      return wasReplaced(use, at) ? Verdict.RUN_AGAIN : Verdict.REUSE;
    }
    if (at.inText() && (order == Order.SAME || order == Order.LATER)) {
      return Verdict.REUSE;
    }
    boolean fromUpstream = order == Order.EARLIER || isOfThisRun(at.path());
    if (at.ofInput() || (isStep && fromUpstream)) {
      return Verdict.RUN_AGAIN;
    }
    if (order == Order.LATER
        || (order == Order.SAME && isDatabase(at.path()))
        || (unproven && fromUpstream)) {
      return Verdict.REUSE;
    }
    return unproven ? Verdict.ASK_WITHOUT_REPEAT : Verdict.ASK;
  }

  /** Returns whether the results alone show that a file is an output of the stage. */
  private boolean isOutput(Use use, AtPath at) {
    Treatment treatment = treatmentOf(at);
    return treatment.created || (treatment.allWritten && !isUnproven(use, at));
  }

  /**
   * A command that rewrites a file looks the same as a user who saves it meanwhile. So do parallel
   * commands that have all seen the same change.
   */
  private boolean isUnproven(Use use, AtPath at) {
    return use.then().effect() == Effect.REWRITTEN
        && (isStep || (!at.ofInput() && isOnlyChange(use, at)))
        && !isDatabase(at.path());
  }

  private boolean isOnlyChange(Use use, AtPath at) {
    return treatmentOf(at).allAlike
        && onlyChanges.computeIfAbsent(
            at.path(),
            it ->
                job.ownWrites(it, use.result().workers())
                        .map(w -> w.write().left())
                        .distinct()
                        .count()
                    <= 1);
  }

  private Treatment treatmentOf(AtPath at) {
    return Objects.requireNonNull(treatments.get(at.path()));
  }

  /**
   * Returns whether another command of a step has overwritten what a result has left. The tasks of
   * a coding agent build on each other, so a file that their prompts name is never replaced.
   */
  private boolean wasReplaced(Use use, AtPath at) {
    if (!isStep || at.form() == Form.PROSE) {
      return false;
    }
    List<String> workers = use.result().workers();
    long end = job.endOf(workers);
    // A log is created again after it has been rotated.
    boolean wroteAll = use.then().written() && use.then().effect() != Effect.APPENDED;
    return job.ownWrites(at.path(), workers)
            .filter(it -> it.work().to() > end && !workers.contains(it.worker()))
            .map(it -> it.write().effect())
            .anyMatch(it -> it == Effect.REWRITTEN || (it == Effect.CREATED && wroteAll))
        && !isDatabase(at.path());
  }

  /** A later stage's write from before the result was made cannot be the job's progress since. */
  private Optional<Order> authorOf(Use use, AtPath at) {
    long end = job.endOf(use.result().workers());
    return job.writerOf(at.path())
        .or(() -> at.inText() ? job.runningAtChangeOf(at.path()) : Optional.empty())
        .filter(it -> it.order() != Order.LATER || it.at() >= end)
        .map(Author::order);
  }

  private boolean isOfThisRun(Path file) {
    return now.run.filter(it -> files.timesOf(file).wasWrittenAfter(file, it.began())).isPresent();
  }

  private boolean isDatabase(Path file) {
    return databases.computeIfAbsent(file, FileReview::isSqlite);
  }

  static boolean isSqlite(Path file) {
    if (!file.toFile().isFile()) {
      return false;
    }
    try (InputStream in = new FileInputStream(file.toFile())) {
      return Arrays.equals(in.readNBytes(SQLITE.length), SQLITE);
    } catch (IOException e) {
      return false;
    }
  }
}
