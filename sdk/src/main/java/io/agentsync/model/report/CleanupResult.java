package io.agentsync.model.report;

import io.agentsync.model.CleanupReport;
import java.util.List;

/**
 * The report of a cleanup, with the parts of its advice.
 *
 * @param declarations the unused declarations that are among its skipped items
 */
public record CleanupResult(CleanupReport report, List<UnusedDeclaration> declarations) {}
