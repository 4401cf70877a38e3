package io.agentsync.model.report;

import io.agentsync.model.CleanupReport;
import java.util.List;
import java.util.Set;

/**
 * The report of a cleanup, with the parts of its advice.
 *
 * @param erased the removed items that were current, and that the history has not kept
 * @param declarations the unused declarations that are among its skipped items
 */
public record CleanupResult(
    CleanupReport report, Set<CleanupReport.Item> erased, List<UnusedDeclaration> declarations) {}
