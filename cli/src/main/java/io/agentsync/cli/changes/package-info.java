/**
 * {@code stats --changes}: the mail and the state file. {@code io.agentsync.internal.alert} decides
 * what the mail reports.
 */
@NullMarked
package io.agentsync.cli.changes;

import org.jspecify.annotations.NullMarked;
