/**
 * Converts journal records and payloads to and from JSON, in the format that {@code
 * shared-state/README.md} specifies.
 *
 * <p>Start with {@link io.agentsync.internal.codec.SyncRecordCodec} and {@link
 * io.agentsync.internal.codec.AgentRecordCodec}. Most records are simple enough for this package's
 * own reader and writer. If Jackson handled them, it would take a quarter of a round's CPU time.
 *
 * <p>Everything else goes through Jackson, which no other package in the library uses. Records use
 * its streaming parser, because building a tree costs several times as much.
 */
@NullMarked
package io.agentsync.internal.codec;

import org.jspecify.annotations.NullMarked;
