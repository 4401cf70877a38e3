package io.agentsync.model.report;

import io.agentsync.model.SyncStory;
import java.util.Set;

/**
 * The recorded history of a barrier or a gather.
 *
 * @param succeeded the numbers of the generations that ended with success
 */
public record Story(SyncStory story, Set<Long> succeeded) {}
