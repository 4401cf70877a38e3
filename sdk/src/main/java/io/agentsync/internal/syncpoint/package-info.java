/**
 * Defines the protocol: what each record of a sync point's journal means, and how a call takes
 * part.
 *
 * <ul>
 *   <li>{@link io.agentsync.internal.syncpoint.SyncRecord} lists the kinds of records.
 *   <li>{@link io.agentsync.internal.syncpoint.SyncPoint} is the state that they lead to, and
 *       {@link io.agentsync.internal.syncpoint.Generation} decides when a generation has ended.
 *   <li>An {@link io.agentsync.internal.syncpoint.Operation} looks at that state and returns its
 *       next step: a record to append, a wait, or its result. {@link
 *       io.agentsync.internal.syncpoint.JoinOperation} is the one that takes part.
 * </ul>
 *
 * <p>This package is pure: no clock, thread, file or randomness. So a test can explore every order
 * of steps of several processes. The numbered rules (such as J-7) are those of {@code
 * docs/internals/rules.md}.
 */
@NullMarked
package io.agentsync.internal.syncpoint;

import org.jspecify.annotations.NullMarked;
