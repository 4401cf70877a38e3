package io.agentsync.internal.agent;

import io.agentsync.internal.lead.CollectedAttempts;
import io.agentsync.internal.lead.GatherOwner;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.LeadOperation.Request;
import io.agentsync.model.SyncResult;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The pending waits of one agent, and the gathers that it has collected. */
public final class AgentWaits implements GatherOwner {

  private final Set<CompletableFuture<?>> waiting = ConcurrentHashMap.newKeySet();
  private final CollectedAttempts attempts;
  private volatile boolean closed;

  AgentWaits(ScopeContext context) {
    this.attempts = new CollectedAttempts(context);
  }

  @Override
  public Request prepare(Request request) {
    if (!request.resumes()) {
      attempts.refuseSecondRound(request.id());
    }
    return request;
  }

  @Override
  public void begun(CompletableFuture<?> wait) {
    waiting.removeIf(CompletableFuture::isDone);
    waiting.add(wait);
    if (closed) {
      // close() may have missed it.
      wait.cancel(false);
    }
  }

  @Override
  public void collected(SyncResult result) {
    attempts.add(result);
  }

  List<CompletableFuture<?>> pending() {
    return waiting.stream().filter(it -> !it.isDone()).toList();
  }

  /** Withdraws the waits, including any that begin later. */
  public void close() {
    closed = true;
    waiting.forEach(wait -> wait.cancel(false));
  }
}
