/**
 * Leading a gather. A {@code GatherLead} waits for the workers and words the outcome. Its {@code
 * GatherOwner} is the agent or the fan-out for which it does so.
 */
@NullMarked
package io.agentsync.internal.lead;

import org.jspecify.annotations.NullMarked;
