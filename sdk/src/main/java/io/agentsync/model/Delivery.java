package io.agentsync.model;

/**
 * The receipt that a worker gets from a gather.
 *
 * @param gatherId the ID of the gather
 * @param worker the name of the worker
 * @param status what became of the delivery
 */
public record Delivery(String gatherId, String worker, Status status) {

  /** What became of a delivery. */
  public enum Status {
    /**
     * It is recorded, and a lead that asks for this worker gets it. A lead that comes later and
     * gives only a number of workers gets the first ones, which may not include this one.
     */
    RECORDED,
    /** The worker has delivered a result before, and that result counts instead. */
    ALREADY_DELIVERED,
    /**
     * The gather had already ended, or its job was canceled. A lead gets such a result only if the
     * gather is in a job and is reopened.
     */
    LATE,
    /** It is recorded, but the lead did not ask for this worker. */
    UNEXPECTED,
    /** The gather has no room left for the result, so a failure is recorded instead. */
    TOO_LARGE
  }

  /** Returns whether this delivery, or an earlier result of the same worker, counts. */
  public boolean counts() {
    return status == Status.RECORDED || status == Status.ALREADY_DELIVERED;
  }

  /** Describes the receipt in full sentences, including what to do if it does not count. */
  public String message() {
    return switch (status) {
      case RECORDED -> "%s delivered to \"%s\".".formatted(worker, gatherId);
      case ALREADY_DELIVERED ->
          "%s has already delivered a result to \"%s\", and that result counts."
              .formatted(worker, gatherId);
      case LATE ->
          "%s is too late: the gather \"%s\" has already ended, or its job was canceled. To retry a failed job, resume it, and to replace a result, use redo. For other work, use a new job or a new ID."
              .formatted(worker, gatherId);
      case UNEXPECTED ->
          "The lead of \"%s\" did not ask for %s, so its delivery does not count. Check the name for a typo."
              .formatted(gatherId, worker);
      case TOO_LARGE ->
          "The result of %s was recorded as a failure, because all results of \"%s\" together would exceed their limit: 2 GiB in a job on a directory or PostgreSQL, and otherwise 16 MiB. Use several gathers, or deliver a path or URL instead of the data."
              .formatted(worker, gatherId);
    };
  }
}
