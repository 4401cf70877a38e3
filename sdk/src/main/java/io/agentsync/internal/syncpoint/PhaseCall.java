package io.agentsync.internal.syncpoint;

import io.agentsync.model.Moment;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * What the call of a team's member has that a plain call lacks (SP-23).
 *
 * @param payload the payload as it will be stored, so that every attempt brings the same one
 * @param timeout the timeout of a generation that the call opens
 * @param phaseStart when the previous phase completed, if that is known
 * @param leaving whether a guest wants this phase to be its last, which can change during the call
 */
public record PhaseCall(
    long round,
    Membership membership,
    Optional<StoredPayload> payload,
    Duration timeout,
    Optional<Moment> phaseStart,
    BooleanSupplier leaving) {}
