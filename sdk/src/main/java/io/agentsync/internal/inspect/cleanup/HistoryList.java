package io.agentsync.internal.inspect.cleanup;

import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.syncpoint.JobRecord;
import io.agentsync.internal.syncpoint.JobRecord.Checked;
import io.agentsync.internal.syncpoint.JobRecord.Past;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Retention;
import io.agentsync.model.CleanupReport.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * The lists of the jobs in the history, as one cleanup changes them. A cleanup adds at most one new
 * list, and deletes an old one only after it has copied the lines that still count.
 */
final class HistoryList {

  /** Keeps one append small. */
  private static final int LINES_AT_ONCE = 1_000;

  /** Keeps frequent cleanups from filling a list. */
  private static final Duration BETWEEN_CHECKS = Duration.ofHours(1);

  /** Two processes never agree exactly on the time, and that is no jump of the clock. */
  private static final Duration TOLERANCE = Duration.ofMinutes(1);

  private final JournalStore store;
  private final Instant now;
  private final Map<JournalName, List<JobRecord>> lists = new LinkedHashMap<>();
  private final Map<String, Past> jobs = new TreeMap<>();
  private final Set<JournalName> damaged = new HashSet<>();
  private final List<Instant> uses = new ArrayList<>();
  private JournalName own = newList();
  private boolean recordsCleanup;

  /** Reads the lists. */
  HistoryList(JournalStore store, Instant now, CleanupLog log) {
    this.store = store;
    this.now = now;
    List<JournalName> names = store.list(JobJournals.PAST);
    StoreView batch = StoreView.of(store).prefetch(names);
    for (JournalName name : names) {
      lists.put(
          name,
          JobJournals.read(
              batch,
              name,
              problem -> {
                log.problems.add(problem);
                damaged.add(name);
              }));
    }
    lists.forEach((name, records) -> {
      if (records.isEmpty() && !damaged.contains(name)) {
        log.removed(Kind.LEFTOVER, name.toString(), "it holds no record");
      }
    });
    Comparator<Past> order = Comparator.comparing(Past::used).thenComparing(Past::at);
    stored(Past.class).forEach(it -> jobs.merge(it.job(), it, BinaryOperator.maxBy(order)));
  }

  private <T extends JobRecord> Stream<T> stored(Class<T> kind) {
    return lists.values().stream().flatMap(List::stream).filter(kind::isInstance).map(kind::cast);
  }

  boolean contains(String job) {
    return jobs.containsKey(job);
  }

  Set<String> jobs() {
    return Set.copyOf(jobs.keySet());
  }

  /** Lists a job, as of the next {@link #flush}. */
  void add(StoredJob job) {
    jobs.put(job.id(), new Past(job.id(), job.lastUse(), now));
  }

  /** Drops a job, as of the next {@link #save}. */
  void drop(String job) {
    jobs.remove(job);
  }

  /** Notes when a job was last used, which shows that the clock has not skipped that time. */
  void noteUse(StoredJob job) {
    uses.add(job.lastUse());
  }

  /** Returns the selected jobs that have reached an age, or none if the clock may have jumped. */
  Map<String, Past> expired(Duration age, Predicate<String> selected) {
    Retention retention = retention(age);
    Map<String, Past> expired = new TreeMap<>(jobs);
    expired
        .values()
        .removeIf(it ->
            !selected.test(it.job()) || retention.of(date(it), true) != Retention.Fate.DELETE);
    return expired;
  }

  /** Starts the ages of the selected jobs over if the clock may have jumped (W-3). */
  List<String> checkDates(Duration age, Predicate<String> selected) {
    Retention retention = retention(age);
    jobs.replaceAll((job, line) ->
        selected.test(job) && retention.of(date(line), true) == Retention.Fate.DATE_ANEW
            ? new Past(job, line.used(), now)
            : line);
    recordsCleanup = retention.recordsCleanup();
    return retention.warnings();
  }

  private Retention retention(Duration age) {
    List<Instant> times = new ArrayList<>(jobs.values().stream().map(this::date).toList());
    Instant first = times.stream().min(Comparator.naturalOrder()).orElse(now);
    uses.stream().filter(it -> it.isAfter(first) && it.isBefore(now)).forEach(times::add);
    return new Retention(age, lastCheck().orElse(first), times, now);
  }

  private Instant date(JobRecord record) {
    return record.at().isAfter(now) && record.at().isBefore(now.plus(TOLERANCE))
        ? now
        : record.at();
  }

  private Optional<Instant> lastCheck() {
    return stored(Checked.class).map(this::date).max(Comparator.naturalOrder());
  }

  /** Makes the lines durable that no list has yet. */
  void flush() {
    Set<Past> stored = stored(Past.class).collect(Collectors.toSet());
    jobs.values().stream()
        .filter(it -> !stored.contains(it))
        .gather(Gatherers.windowFixed(LINES_AT_ONCE))
        .toList()
        .forEach(lines -> append(own, lines));
  }

  private void append(JournalName list, List<? extends JobRecord> records) {
    JobJournals.append(store, list, records);
    lists.merge(
        list,
        List.copyOf(records),
        (old, more) -> Stream.concat(old.stream(), more.stream()).toList());
  }

  /**
   * Replaces the lists with lines that no longer count.
   *
   * @param allChecked whether {@link #checkDates} has checked the dates of all jobs
   */
  void save(boolean allChecked) {
    Optional<Instant> checked = allChecked && recordsCleanup ? Optional.of(now) : lastCheck();
    List<JournalName> outdated =
        lists.entrySet().stream()
            .filter(it -> isOutdated(it.getKey(), it.getValue(), allChecked))
            .map(Map.Entry::getKey)
            .toList();
    outdated.forEach(lists::remove);
    if (outdated.contains(own)) {
      own = newList();
    }
    flush();
    // After the new dates: if this process is killed before, the next cleanup is in doubt too.
    checked
        .filter(at ->
            !lists.isEmpty() && lastCheck().filter(at.minus(BETWEEN_CHECKS)::isBefore).isEmpty())
        .ifPresent(at -> append(lists.keySet().iterator().next(), List.of(new Checked(at))));
    JobJournals.delete(store, outdated);
  }

  private boolean isOutdated(JournalName list, List<JobRecord> records, boolean allChecked) {
    return damaged.contains(list)
        || records.stream().noneMatch(Past.class::isInstance)
        || records.stream()
            .anyMatch(it ->
                it instanceof Past line
                    ? !line.equals(jobs.get(line.job()))
                    : allChecked && date(it).isAfter(now));
  }

  private static JournalName newList() {
    return JobJournals.PAST.journal(UUID.randomUUID().toString());
  }
}
