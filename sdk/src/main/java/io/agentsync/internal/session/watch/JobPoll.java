package io.agentsync.internal.session.watch;

import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.report.Cancellation;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the watched jobs and gathers. One request finds out which of them have changed, and those
 * are read together. No results are kept. This class is thread-safe.
 */
final class JobPoll {

  private static final Logger LOG = LoggerFactory.getLogger(JobPoll.class);

  /** A longer gather stays open, so that only its new records are read. */
  private static final long LONG_BYTES = 64 * 1024;

  private final SessionContext context;
  private final StoreView store;

  /** The version at which each name was last found to give no reason to stop. */
  private final Map<JournalName, Long> quiet = new HashMap<>();

  private final Map<JournalName, JournalFollower<SyncRecord, SyncPoint>> longGathers =
      new HashMap<>();

  JobPoll(SessionContext context) {
    this.context = context;
    this.store = StoreView.of(context.store());
  }

  /**
   * Reports the jobs that are canceled and the gathers that have ended, and keeps the other jobs
   * current.
   */
  synchronized void run(
      Set<String> jobs,
      Set<JournalName> gathers,
      Consumer<Cancellation> canceled,
      BiConsumer<JournalName, End> ended) {
    Set<JournalName> names = new LinkedHashSet<>();
    jobs.forEach(job -> names.add(JobJournals.CANCELED.journal(job)));
    names.addAll(gathers);
    jobs.forEach(job -> names.add(JobJournals.CURRENT.journal(job)));
    retain(names);
    Map<JournalName, Long> versions = store.freshVersions(List.copyOf(names));
    names.removeIf(
        name -> quiet.containsKey(name) && Objects.equals(quiet.get(name), versions.get(name)));
    StoreView batch =
        store.prefetch(names.stream().filter(it -> !longGathers.containsKey(it)).toList());
    for (JournalName name : names) {
      try {
        Runnable noNews = () -> quiet.compute(name, (any, before) -> versions.get(name));
        if (SyncSpaces.isGather(name)) {
          endOf(batch, name).ifPresentOrElse(end -> ended.accept(name, end), noNews);
        } else if (name.space().equals(JobJournals.CANCELED)) {
          JobJournals.cancellation(batch, name.id()).ifPresentOrElse(canceled, noNews);
        } else if (JobJournals.isCurrent(batch, name.id())) {
          noNews.run();
        } else if (JobJournals.cancellation(batch, name.id()).isEmpty()) {
          // A cleanup has moved the job to the history between a call's check and its record.
          JobJournals.enter(context.store(), name.id(), context.time().now().wall());
        }
      } catch (StoreUnreachableException e) {
        throw e;
      } catch (StoreException e) {
        LOG.debug("{} could not be read. The next poll will try again.", name, e);
        close(name);
      }
    }
  }

  private Optional<End> endOf(StoreView batch, JournalName gather) {
    JournalFollower<SyncRecord, SyncPoint> journal = longGathers.get(gather);
    if (journal != null) {
      journal.readOn();
      return journal.state().gather().flatMap(Gather::end);
    }
    Optional<JournalReader.Reading<SyncPoint>> reading = new SyncPointReader(batch).read(gather);
    if (reading.isPresent() && reading.get().bytes() > LONG_BYTES) {
      longGathers.put(
          gather,
          new JournalFollower<>(SyncPointJournals.WITHOUT_PAYLOADS, context.store(), gather));
    }
    return reading.flatMap(it -> it.state().gather()).flatMap(Gather::end);
  }

  /** Closes all journals. */
  synchronized void forget() {
    retain(Set.of());
  }

  private void retain(Set<JournalName> names) {
    quiet.keySet().retainAll(names);
    longGathers.keySet().stream().filter(it -> !names.contains(it)).toList().forEach(this::close);
  }

  private void close(JournalName name) {
    Optional.ofNullable(longGathers.remove(name)).ifPresent(JournalFollower::close);
  }
}
