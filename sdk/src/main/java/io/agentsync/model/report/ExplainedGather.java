package io.agentsync.model.report;

import io.agentsync.model.GatherStatus;
import io.agentsync.model.text.GatherWords;
import java.util.Optional;

/**
 * One attempt of a gather, with the parts of its sentences.
 *
 * @param cause the cause of its outcome
 */
public record ExplainedGather(
    GatherStatus status, GatherWords words, Optional<Explanation> cause) {}
