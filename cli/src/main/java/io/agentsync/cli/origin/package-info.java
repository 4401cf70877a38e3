/**
 * Decides whether the stored results of {@code step}, {@code fanout} and {@code exec} are still the
 * answers of their commands (JOB-16). {@code StageOrigins} notes what each result is made from, and
 * {@code ChangeReview} compares that with the present.
 */
@NullMarked
package io.agentsync.cli.origin;

import org.jspecify.annotations.NullMarked;
