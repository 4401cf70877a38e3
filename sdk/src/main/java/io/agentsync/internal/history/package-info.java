/**
 * Describes the past: {@code JournalExplainer} explains a journal record by record, and {@code
 * Statistics} summarizes outcomes and wait times. This package is pure.
 */
@NullMarked
package io.agentsync.internal.history;

import org.jspecify.annotations.NullMarked;
