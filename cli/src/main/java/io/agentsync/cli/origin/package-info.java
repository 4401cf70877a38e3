/**
 * Decides whether the stored results of {@code step}, {@code fanout} and {@code exec} are still the
 * answers of their commands (JOB-16). {@code StageOrigins} notes what each result is made from: the
 * {@code Versions} of its command's {@code Mentions}. {@code ChangeReview} compares that with the
 * present, and {@code FileReview} asks {@code JobWork} whose change it was.
 */
@NullMarked
package io.agentsync.cli.origin;

import org.jspecify.annotations.NullMarked;
