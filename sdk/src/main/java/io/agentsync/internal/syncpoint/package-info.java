/**
 * Defines the barrier protocol: what each record in a sync point's journal means, and which records
 * a call appends.
 *
 * <ul>
 *   <li>{@link io.agentsync.internal.syncpoint.SyncRecord} lists the kinds of records.
 *   <li>{@link io.agentsync.internal.syncpoint.SyncPoint} is the state that results from applying
 *       them, and {@link io.agentsync.internal.syncpoint.Generation} decides when a generation
 *       ends.
 *   <li>An {@link io.agentsync.internal.syncpoint.Operation} examines that state and returns its
 *       next step: append a record, wait, or finish with a result. The {@code session} package
 *       carries out the steps. {@link io.agentsync.internal.syncpoint.JoinOperation} is the
 *       operation that arrives and waits.
 * </ul>
 *
 * <p>This package is pure: it uses no clock, thread, file or randomness. That lets tests explore
 * every interleaving of several processes. Rule numbers such as J-7 refer to {@code
 * docs/internals/rules.md} and the pages that it lists.
 *
 * <p>{@code KeptGenerations} limits the memory of a long journal, and {@code OldOutcomes} finds the
 * outcomes that late calls ask for.
 *
 * <p>A {@code Gather} is one attempt. It leaves the limits on results to {@code ResultRoom}, what
 * comes after its end to {@code LateWork}, and redone workers and accepted failures to {@code
 * RerunMarks}. The attempts of a gather share their results through {@code Attempts}, so reading a
 * journal costs no more than its size. {@code KnownInputs} holds the order and the names of a
 * fan-out's inputs (JOB-14).
 */
@NullMarked
package io.agentsync.internal.syncpoint;

import org.jspecify.annotations.NullMarked;
