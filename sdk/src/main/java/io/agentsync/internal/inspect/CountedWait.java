package io.agentsync.internal.inspect;

import io.agentsync.internal.history.CountedGeneration;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitHistory;
import java.util.List;

/** What all generations of one sync point or gather contribute to the statistics. */
public record CountedWait(
    ScopedName name,
    List<CountedGeneration> generations,
    List<WaitHistory.Failed> failures,
    List<WaitHistory.Timed> timeline) {}
