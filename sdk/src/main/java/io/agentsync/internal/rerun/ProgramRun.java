package io.agentsync.internal.rerun;

import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.syncpoint.DismissOperation;
import io.agentsync.internal.syncpoint.Dismissal;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.text.LoggerNames;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the waits of one run of a job's program. If the program returns although some have
 * failed, this records that it has handled or accepted those failures (JOB-12). This class is
 * thread-safe.
 */
public final class ProgramRun {

  private static final Logger LOG = LoggerFactory.getLogger(LoggerNames.JOB);

  private record Wait(JournalName name, long generation) {}

  public final Instant began;
  public final boolean keepsPartial;
  public final LeftoverGathers leftovers = new LeftoverGathers();

  private final Scope job;
  private final Set<JournalName> led = new HashSet<>();
  private final Set<JournalName> used = new HashSet<>();
  private final Map<Wait, Dismissal> setbacks = new LinkedHashMap<>();
  private final Set<Wait> unhandled = new HashSet<>();

  /** The waits whose last outcome is a failure that was not replayed from another run. */
  private final Set<JournalName> failedHere = new HashSet<>();

  private long failures;

  public ProgramRun(Scope job, Instant began, boolean keepsPartial) {
    this.began = began;
    this.job = job;
    this.keepsPartial = keepsPartial;
  }

  /** Notes that a lead is coming to a gather, and returns whether it is the first in this run. */
  public synchronized boolean leadsFirst(JournalName gather) {
    return led.add(gather);
  }

  /** Notes an outcome that the program is about to receive. */
  public synchronized void received(JournalName name, SyncResult result) {
    if (!result.outcome().ofGeneration() || result.canceled()) {
      return;
    }
    used.add(name);
    Wait wait = new Wait(name, result.generation());
    if (!result.success()) {
      failures++;
      setbacks.put(wait, Dismissal.ACCEPTED);
      unhandled.add(wait);
      if (!result.late()) {
        failedHere.add(name);
      }
      return;
    }
    failedHere.remove(name);
    unhandled.forEach(it -> setbacks.put(it, Dismissal.HANDLED));
    unhandled.clear();
    if (result.outcome() == SyncOutcome.FORCED && !name.equals(SyncSpaces.syncPoint(name))) {
      setbacks.put(wait, Dismissal.ACCEPTED);
    }
  }

  /** Returns how many failed waits the program has received. */
  public synchronized long failures() {
    return failures;
  }

  /** Returns whether a gather has failed in this run, and forgets that failure. */
  public synchronized boolean takeFailureOf(JournalName gather) {
    if (!failedHere.remove(gather)) {
      return false;
    }
    setbacks.keySet().removeIf(it -> it.name().equals(gather));
    unhandled.removeIf(it -> it.name().equals(gather));
    return true;
  }

  /**
   * Writes the dismissals for a program that has returned. If all has gone well, there are none.
   *
   * @param whole whether the program is the whole job, so that nothing else will use its gathers
   * @param inProcess whether its waits were made in this process
   */
  public void returned(StoreHandle handle, boolean whole, boolean inProcess) {
    Map<Wait, DismissOperation> records = new LinkedHashMap<>();
    synchronized (this) {
      setbacks.forEach(
          (wait, how) -> records.put(wait, DismissOperation.of(wait.generation(), how)));
      leftovers
          .calls()
          .forEach((id, calls) -> {
            JournalName name = SyncSpaces.gathers(job).journal(id);
            if (whole && !used.contains(name)) {
              records.put(new Wait(name, 0), DismissOperation.ifUnused(calls, inProcess));
            }
          });
    }
    try {
      records.forEach((wait, operation) -> handle.session().run(wait.name(), operation));
    } catch (StoreException e) {
      // The caller has its result, and must not lose it over the reports.
      LOG.warn(
          "Job {} has finished, but its earlier failures still count until it is run again: {}",
          job.id(),
          e.getMessage());
    }
  }
}
