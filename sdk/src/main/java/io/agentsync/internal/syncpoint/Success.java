package io.agentsync.internal.syncpoint;

import io.agentsync.model.text.StoredPayload;
import java.util.Optional;

/**
 * A worker's success that counts. Nothing can replace it for a lead that has received it (G-5,
 * JOB-16), so a lead may use it before the end.
 *
 * @param result empty if the worker has delivered no value
 */
public record Success(String worker, Optional<StoredPayload> result) {}
