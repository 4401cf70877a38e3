/**
 * Makes up names: random IDs for jobs, and for the workers of fan-outs and steps, names that stay
 * the same for as long as their input does.
 */
@NullMarked
package io.agentsync.internal.naming;

import org.jspecify.annotations.NullMarked;
