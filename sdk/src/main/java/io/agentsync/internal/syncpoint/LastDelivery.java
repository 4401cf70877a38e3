package io.agentsync.internal.syncpoint;

import io.agentsync.model.Moment;
import java.time.Duration;

/**
 * The newest delivery that a lead was waiting for.
 *
 * @param op the operation ID of its record
 * @param took the time since the delivery before it or, if that is later, since the first lead came
 */
public record LastDelivery(String op, String worker, Moment at, Duration took) {}
