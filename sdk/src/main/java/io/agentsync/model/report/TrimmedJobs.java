package io.agentsync.model.report;

import io.agentsync.model.CleanupReport.Item;
import io.agentsync.model.CleanupReport.Kind;
import java.util.Optional;

/** The item with which a cleanup reports that it has trimmed a job (JOB-15). */
public final class TrimmedJobs {

  /** No name contains a space, so no other item's ID begins like this. */
  private static final String PREFIX = "outdated parts of job ";

  private TrimmedJobs() {}

  public static Item item(String job, String reason) {
    return new Item(Kind.LEFTOVER, PREFIX + job, reason);
  }

  /** Returns the ID of the job, if the item is of this kind. */
  public static Optional<String> jobOf(Item item) {
    return item.id().startsWith(PREFIX)
        ? Optional.of(item.id().substring(PREFIX.length()))
        : Optional.empty();
  }
}
