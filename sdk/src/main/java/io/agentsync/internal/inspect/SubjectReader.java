package io.agentsync.internal.inspect;

import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.follow.JournalReader.Reading;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.inspect.KnownSyncPoints.Update;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads all sync points of some spaces, except those that have not changed since the last read. */
public final class SubjectReader {

  /** With this many sync points or more, reading them in parallel pays off. */
  private static final int MANY = 256;

  private final TimeSource time;
  private final KnownSyncPoints known = new KnownSyncPoints();

  /** The sync points of a space, and the reasons why some are not among them. */
  public record InSpace(Space space, List<Subject> subjects, List<Problem> problems) {}

  /** A sync point, or the problems because of which nothing is known of it. */
  private record Result(Optional<Subject> subject, List<Problem> problems) {}

  public SubjectReader(TimeSource time) {
    this.time = time;
  }

  synchronized void saveTo(SavedSyncPoints file) {
    known.saved = file;
  }

  /** Reads the sync points of one space, in order to explain something else. */
  List<Subject> read(StoreView store, Space space) {
    return read(store, List.of(space), false).get(0).subjects();
  }

  /** Reads spaces that the same report is going to ask for again. */
  synchronized List<InSpace> readEarly(StoreView store, List<Space> spaces) {
    spaces.forEach(known::expectRereads);
    return read(store, spaces, true);
  }

  /**
   * Reads the sync points of some spaces together.
   *
   * @param whole whether the sync points are diagnosed themselves
   */
  public synchronized List<InSpace> read(StoreView store, List<Space> spaces, boolean whole) {
    List<Update> updates = spaces.stream().map(it -> known.update(store, it, whole)).toList();
    StoreView batch = store.prefetch(updates.stream().flatMap(it -> it.unread().stream()).toList());
    List<InSpace> found = new ArrayList<>();
    for (Update update : updates) {
      List<Problem> problems = new ArrayList<>(update.strays());
      List<Subject> read = new ArrayList<>();
      for (Result result : readAll(batch, update.space(), update.unread())) {
        result.subject().ifPresent(read::add);
        problems.addAll(result.problems());
      }
      found.add(new InSpace(update.space(), update.finish().apply(read, time.now()), problems));
    }
    return found;
  }

  private List<Result> readAll(StoreView store, Space space, List<JournalName> names) {
    SyncPointReader reader = new SyncPointReader(store);
    if (names.size() < MANY || !store.isThreadSafe()) {
      return readEach(reader, names);
    }
    try {
      return reader.readMany(space, names, this::readOne);
    } catch (StoreException e) {
      // Read one by one, each reports its own problem.
      return readEach(reader, names);
    }
  }

  private List<Result> readEach(SyncPointReader reader, List<JournalName> names) {
    return names.stream().map(name -> readOne(name, reader::read)).toList();
  }

  private Result readOne(
      JournalName name, Function<JournalName, Optional<Reading<SyncPoint>>> journals) {
    try {
      Optional<Reading<SyncPoint>> reading = journals.apply(name);
      Optional<Subject> subject = reading.flatMap(read -> Subject.of(name, read, time.now()));
      // A subject carries its problems itself.
      return new Result(
          subject,
          subject.isPresent() ? List.of() : reading.map(Reading::problems).orElse(List.of()));
    } catch (StoreException e) {
      return new Result(Optional.empty(), List.of(new Problem(e.place(), e.reason())));
    }
  }
}
