package io.agentsync.internal.origin;

import io.agentsync.internal.origin.PathIds.PathId;
import io.agentsync.model.report.CommandWork;
import io.agentsync.model.report.CommandWork.By;
import io.agentsync.model.report.CommandWork.Write;
import io.agentsync.model.report.Origin.Effect;
import io.agentsync.model.report.StageHistory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers who has changed a file, from the recorded work of a job's workers. The other stages are
 * read only when a question needs them.
 */
public final class JobWork {

  /** Where a stage is, compared with the one that is being reviewed. */
  public enum Order {
    EARLIER,
    SAME,
    LATER
  }

  /** The worker that has made a change, and the work with which it has done so. */
  public record Author(Order order, String stage, String worker, CommandWork work) {

    public long at() {
      return work.to();
    }
  }

  /** One write by a worker. */
  public record Written(String worker, CommandWork work, Write write) {}

  /** The work of one stage, by path. */
  private final class Writes {
    final Order order;
    final String stage;
    final List<By> works;
    private final Map<String, List<Written>> byPath = new HashMap<>();

    Writes(Order order, String stage, List<By> works) {
      this.order = order;
      this.stage = stage;
      this.works = works;
      for (By each : works) {
        for (Write write : each.work().writes()) {
          for (String id : List.of(write.path(), write.relativePath())) {
            byPath
                .computeIfAbsent(id, any -> new ArrayList<>(1))
                .add(new Written(each.worker(), each.work(), write));
          }
        }
      }
    }

    /** A write may be listed twice. */
    Stream<Written> to(Path path) {
      if (byPath.isEmpty()) {
        return Stream.empty();
      }
      PathId id = ids.idOf(path);
      return Stream.of(id.absolute(), id.relative()).flatMap(this::with);
    }

    Stream<Written> with(String id) {
      return byPath.getOrDefault(id, List.of()).stream();
    }

    Author author(Written write) {
      return new Author(order, stage, write.worker(), write.work());
    }

    Author author(By by) {
      return new Author(order, stage, by.worker(), by.work());
    }
  }

  private final String stage;
  private final List<By> works;
  private final Supplier<List<StageHistory>> job;
  private final PathIds ids;
  private final WatchedFiles files;
  private final Map<Path, Optional<Author>> writers = new HashMap<>();
  private final Map<Path, Optional<Author>> running = new HashMap<>();
  private @Nullable Writes own;
  private @Nullable Map<String, Long> ends;
  private @Nullable List<StageHistory> histories;
  private @Nullable List<Writes> all;

  /**
   * Prepares the questions of one stage.
   *
   * @param works what the workers of that stage have done
   * @param job reads all stages of the job
   */
  public JobWork(
      String stage,
      List<By> works,
      Supplier<List<StageHistory>> job,
      PathIds ids,
      WatchedFiles files) {
    this.stage = stage;
    this.works = works;
    this.job = job;
    this.ids = ids;
    this.files = files;
  }

  /**
   * Returns the writes of this stage's commands to a file. The stage may run in several
   * directories, so a relative path counts only to find where the file was when a result was made.
   */
  public Stream<Written> ownWrites(Path file, List<String> workers) {
    if (own == null) {
      own = new Writes(Order.SAME, stage, works);
    }
    Writes writes = own;
    if (writes.byPath.isEmpty()) {
      return Stream.empty();
    }
    PathId id = ids.idOf(file);
    String earlier =
        writes.byPath.containsKey(id.absolute())
            ? id.absolute()
            : writes
                .with(id.relative())
                .filter(it -> workers.contains(it.worker()))
                .map(it -> it.write().path())
                .findAny()
                .orElse(id.absolute());
    return writes.with(earlier);
  }

  /** Returns when the command of a result ended; 0 if that was not recorded. */
  public long endOf(List<String> workers) {
    if (ends == null) {
      Map<String, Long> found = new HashMap<>();
      works.forEach(it -> found.put(it.worker(), it.work().to()));
      ends = found;
    }
    long end = 0;
    for (String worker : workers) {
      end = Math.max(end, ends.getOrDefault(worker, 0L));
    }
    return end;
  }

  /** Returns the stage that has last left a file as it is now, or has saved it as a result. */
  public Optional<Author> writerOf(Path file) {
    return writers.computeIfAbsent(
        file,
        any ->
            last(
                stages()
                    .flatMap(it ->
                        Stream.concat(
                                it.to(file).filter(w -> files.holds(file, w.write().left())),
                                savesOf(it, file))
                            .map(it::author))));
  }

  private Stream<Written> savesOf(Writes writes, Path file) {
    return Stream.iterate(PathIds.real(file).getParent(), it -> it != null, Path::getParent)
        .flatMap(writes::to)
        .filter(it -> wasModifiedDuring(it.work(), file));
  }

  /** Returns whether the last recorded write that has left a file as it is only added to it. */
  public boolean wasAppendedTo(Path file) {
    return stages()
        .flatMap(it -> it.to(file))
        .filter(it -> files.holds(file, it.write().left()))
        .max(Comparator.comparingLong(it -> it.work().to()))
        .filter(it -> it.write().effect() == Effect.APPENDED)
        .isPresent();
  }

  /** Returns the stages that have saved results in a directory, once for each time. */
  public List<Author> fillersOf(Path directory) {
    PathId id = ids.idOf(directory);
    List<Author> here = writersOf(id.absolute());
    return here.isEmpty() ? writersOf(id.relative()) : here;
  }

  private List<Author> writersOf(String id) {
    return stages().flatMap(it -> it.with(id).map(it::author)).toList();
  }

  /** Returns the stage whose command was running when a file was last modified. */
  public Optional<Author> runningAtChangeOf(Path file) {
    return running.computeIfAbsent(
        file,
        any ->
            last(
                stages()
                    .flatMap(it ->
                        it.works.stream()
                            .filter(by -> wasModifiedDuring(by.work(), file))
                            .map(it::author))));
  }

  private boolean wasModifiedDuring(CommandWork work, Path file) {
    FileTimes times = files.timesOf(file);
    // The end has been rounded down.
    return times.wasModifiedBetween(
        Instant.ofEpochMilli(work.from()), Instant.ofEpochMilli(work.to() + 1));
  }

  /** Returns whether a command of the job has failed after a time on the store's clock. */
  public boolean hasFailedSince(Instant time) {
    return histories().stream()
        .anyMatch(it -> it.lastFailure().filter(at -> !at.isBefore(time)).isPresent());
  }

  private static Optional<Author> last(Stream<Author> authors) {
    return authors.max(Comparator.comparingLong(Author::at));
  }

  private List<StageHistory> histories() {
    if (histories == null) {
      histories = job.get();
    }
    return histories;
  }

  private Stream<Writes> stages() {
    if (all == null) {
      Optional<StageHistory> mine =
          histories().stream().filter(it -> it.id().equals(stage)).findAny();
      all =
          histories().stream()
              .map(it -> new Writes(orderOf(it, mine), it.id(), it.works()))
              .toList();
    }
    return all.stream();
  }

  /** A stage that has been added in front has a late first call, but this run reaches it first. */
  private Order orderOf(StageHistory other, Optional<StageHistory> mine) {
    if (other.id().equals(stage)) {
      return Order.SAME;
    }
    Instant firstCall = mine.map(StageHistory::firstCall).orElse(Instant.MAX);
    Instant reached = mine.flatMap(StageHistory::reached).orElse(Instant.MAX);
    return other.firstCall().isAfter(firstCall)
            && other.reached().filter(reached::isAfter).isEmpty()
        ? Order.LATER
        : Order.EARLIER;
  }
}
