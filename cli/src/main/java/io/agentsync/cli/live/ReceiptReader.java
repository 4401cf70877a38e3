package io.agentsync.cli.live;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.cli.render.agent.JobReceipt;
import io.agentsync.model.Delivery;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.StoreException;
import io.agentsync.model.report.Cancellation;
import java.util.Optional;

/** Reads what a worker should know about its job. The worker's exit never fails over this. */
public record ReceiptReader(AgentSynchronizer synchronizer) {

  /** Returns nothing outside a job, or if the store cannot be read. */
  public Optional<Cancellation> cancellation() {
    try {
      return InternalAccess.admin(synchronizer).scope().isJob()
          ? InternalAccess.admin(synchronizer).job().cancellation()
          : Optional.empty();
    } catch (StoreException e) {
      return Optional.empty();
    }
  }

  /** Returns nothing outside a job. */
  public Optional<JobReceipt> receipt(Delivery delivery) {
    return InternalAccess.admin(synchronizer).scope().job().map(job -> receiptIn(job, delivery));
  }

  /** Like {@link #receipt}, but reads nothing unless the worker is late. */
  public Optional<JobReceipt> lateReceipt(Delivery delivery) {
    return delivery.status() == Delivery.Status.LATE ? receipt(delivery) : Optional.empty();
  }

  private JobReceipt receiptIn(String job, Delivery delivery) {
    try {
      Optional<GatherStatus> gather = synchronizer.gathers().status(delivery.gatherId());
      return new JobReceipt(job, delivery, gather, gather.isEmpty(), cancellation());
    } catch (StoreException e) {
      return new JobReceipt(job, delivery, Optional.empty(), false, cancellation());
    }
  }
}
