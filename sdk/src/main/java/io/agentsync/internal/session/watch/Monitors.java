package io.agentsync.internal.session.watch;

import io.agentsync.internal.evidence.WaitExplainer;
import io.agentsync.internal.session.context.ClockInquiries;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Moment;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates the monitors of each sync point, from the readers that all waits of a session share. */
public final class Monitors {

  private final SessionContext context;
  private final AgentLives lives;
  private final DeadlockScanner deadlocks;
  private final @Nullable ClockInquiries inquiries;
  private final WaitExplainer explainer;
  private final CauseListeners listeners;
  private final IntSupplier pointsInUse;
  private final Supplier<Moment> start;
  private final Consumer<JournalName> noteRefusal;

  public Monitors(
      SessionContext context,
      Supplier<Moment> start,
      AgentLives lives,
      DeadlockScanner deadlocks,
      @Nullable ClockInquiries inquiries,
      WaitExplainer explainer,
      CauseListeners listeners,
      IntSupplier pointsInUse,
      Consumer<JournalName> noteRefusal) {
    this.noteRefusal = noteRefusal;
    this.context = context;
    this.start = start;
    this.lives = lives;
    this.deadlocks = deadlocks;
    this.inquiries = inquiries;
    this.explainer = explainer;
    this.listeners = listeners;
    this.pointsInUse = pointsInUse;
  }

  public WaiterProbe probeAt(JournalName point) {
    return new WaiterProbe(context, point, lives, start, inquiries);
  }

  public RefusedReplays refusalsAt(JournalName point) {
    return new RefusedReplays(context, point, noteRefusal);
  }

  public WaitCauses causesAt(JournalName point, LongSupplier spareNanos) {
    return new WaitCauses(
        context,
        point,
        explainer,
        listeners,
        pointsInUse,
        worker -> lives.isOwnWorker(worker, point),
        spareNanos);
  }

  public ResultCauses resultsAt(JournalName point, WaitCauses causes) {
    return new ResultCauses(
        context, point, causes, listeners, agent -> lives.executesTogether(agent, point));
  }

  public GenerationMonitor monitorAt(
      JournalName point, WaitCauses causes, LongSupplier spareNanos) {
    return new GenerationMonitor(context, point, causes, lives, deadlocks, inquiries, spareNanos);
  }
}
