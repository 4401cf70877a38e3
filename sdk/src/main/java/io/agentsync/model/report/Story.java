package io.agentsync.model.report;

import io.agentsync.model.SyncStory;
import io.agentsync.model.report.WaitStatus.Standing;
import java.util.Set;

/**
 * The recorded history of a barrier or a gather.
 *
 * @param succeeded the numbers of the generations that ended with success
 * @param standing the standing of the newest generation
 */
public record Story(SyncStory story, Set<Long> succeeded, Standing standing) {}
