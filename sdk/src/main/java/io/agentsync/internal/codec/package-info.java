/**
 * Converts journal records and payloads to and from JSON, in the format that {@code
 * shared-state/README.md} specifies.
 *
 * <p>Start with {@link io.agentsync.internal.codec.SyncRecordCodec} and {@link
 * io.agentsync.internal.codec.AgentRecordCodec}. Most records are simple enough for this package's
 * own reader and writer, which are faster than loading and running Jackson. Everything else goes
 * through Jackson, which no other package in the library uses.
 *
 * <p>Jackson would account for a quarter of the CPU time of a round. The remaining records use its
 * streaming parser, because building a tree costs several times as much.
 */
@NullMarked
package io.agentsync.internal.codec;

import org.jspecify.annotations.NullMarked;
