/**
 * Makes up names: random IDs for jobs, and names for the workers of fan-outs and steps. A worker's
 * name is a label for people, followed by an ID that stays the same for as long as its input does.
 *
 * <p>{@link io.agentsync.internal.naming.InputDigest} digests an input. It walks the parts that
 * {@code InputReader} finds in each object, and leaves cycles to {@code CyclicDigest}. {@link
 * io.agentsync.internal.naming.WorkerNames} makes labels and IDs, and {@link
 * io.agentsync.internal.naming.StoredNames} matches them with the names that a gather already has.
 *
 * <p>Digests and IDs are a stored format: if one changes, a half-finished job repeats its work.
 */
@NullMarked
package io.agentsync.internal.naming;

import org.jspecify.annotations.NullMarked;
