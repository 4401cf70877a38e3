/**
 * The typed results that the library shares with {@code sync-diag}. They carry what the released
 * records of {@code model} have no component for: the {@code Action} behind each remedy, and the
 * state of each gather. This package is not part of the public API.
 */
@NullMarked
package io.agentsync.model.report;

import org.jspecify.annotations.NullMarked;
