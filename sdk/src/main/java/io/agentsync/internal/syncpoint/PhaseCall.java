package io.agentsync.internal.syncpoint;

import io.agentsync.model.text.StoredPayload;
import java.util.Optional;

/**
 * What the call of a team's member has that a plain call lacks (SP-23).
 *
 * @param payload the payload as it will be stored, so that every attempt brings the same one
 */
public record PhaseCall(long round, Membership membership, Optional<StoredPayload> payload) {}
