/**
 * Finds out whether a file has changed since a result was made from it, and whose change that was
 * (JOB-16). Java's stages and the tool's commands share this package.
 *
 * <ul>
 *   <li>{@code WatchedFiles} gives each file a version, and notes what a worker has done to it.
 *   <li>{@code FileTimes} show a write within one process, and a {@code FileStamp} across runs.
 *       {@code StampedDigests} keeps the stamps of Java's inputs in the store.
 *   <li>{@code JobWork} finds the stage that has written a file, which it knows by {@code PathIds}.
 * </ul>
 */
@NullMarked
package io.agentsync.internal.origin;

import org.jspecify.annotations.NullMarked;
