/**
 * Text handling that the library shares with {@code sync-diag}: sentences that keep their parts,
 * shell quoting, escaping, truncation, password masking and exact payload numbers. This package is
 * not part of the public API.
 */
@NullMarked
package io.agentsync.model.text;

import org.jspecify.annotations.NullMarked;
