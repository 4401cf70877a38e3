package io.agentsync.internal.inspect.jobs;

import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.inspect.Unreadable;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.session.StoreSession;
import io.agentsync.internal.session.watch.SessionJobs;
import io.agentsync.internal.syncpoint.JobRecord.Cancel;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Problem;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.CancelReport;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Cancels a job in the name of an operator, or previews that (JOB-5). */
public record JobCanceling(
    JournalStore store, StoreHandle handle, TimeSource time, String job, String operator) {

  /** Returns what {@link #cancel} would do, and writes nothing. */
  public CancelReport preview(Optional<String> reason) {
    Optional<Cancellation> earlier = JobJournals.cancellation(StoreView.of(store), job);
    List<Problem> problems = new ArrayList<>();
    List<String> open = openWaits(problems).stream().map(JournalName::id).toList();
    return new CancelReport(
        earlier.orElseGet(() -> new Cancellation(job, operator, reason, time.now().wall())),
        earlier.isPresent(),
        true,
        open,
        problems);
  }

  /**
   * Records the cancellation and aborts the open waits, including any that an earlier caller has
   * left.
   */
  public CancelReport cancel(Optional<String> reason) {
    StoreSession session = handle.session();
    session.jobs().enter(job);
    Cancel own = new Cancel(session.newOperationId(), operator, reason, time.now().wall());
    Cancel first = JobJournals.cancel(store, job, own);
    List<Problem> problems = new ArrayList<>();
    List<JournalName> open;
    try {
      open = openWaits(problems);
    } finally {
      // After the read, or the waits of this process would end before the report has seen them.
      session.jobs().canceled(first.of(job));
    }
    List<String> ended = new ArrayList<>();
    open.forEach(name ->
        Unreadable.attempt(
            problems,
            () -> {
              session.run(name, SessionJobs.ending(first.of(job)));
              ended.add(name.id());
            }));
    return new CancelReport(first.of(job), !first.op().equals(own.op()), false, ended, problems);
  }

  private List<JournalName> openWaits(List<Problem> problems) {
    List<JournalName> names = new ArrayList<>();
    Unreadable.attempt(
        problems, () -> names.addAll(store.list(SyncSpaces.gathers(Scope.ofJob(job)))));
    Unreadable.attempt(
        problems, () -> names.addAll(store.list(SyncSpaces.syncPoints(Scope.ofJob(job)))));
    names.sort(Comparator.comparing(JournalName::id));
    SyncPointReader reader = new SyncPointReader(StoreView.of(store).prefetch(names));
    List<JournalName> open = new ArrayList<>();
    for (JournalName name : names) {
      Unreadable.attempt(
          problems,
          () ->
              reader.read(name).flatMap(it -> it.state().open()).ifPresent(any -> open.add(name)));
    }
    return open;
  }
}
