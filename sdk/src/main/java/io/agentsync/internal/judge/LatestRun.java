package io.agentsync.internal.judge;

import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.model.text.Programs;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds out when a job was last run again, under {@code resume} or by its batches. */
public final class LatestRun {

  private LatestRun() {}

  /** Returns when the latest run began; empty unless there was a run before it. */
  public static Optional<Instant> of(JobFacts job) {
    boolean hasProgram = Program.of(job).isPresent();
    List<Map.Entry<String, Instant>> starts = new ArrayList<>();
    for (Biography agent : job.agents()) {
      if (hasProgram
          ? agent.name().equals(Programs.AGENT)
          : agent.scope().isJob() && agent.name().startsWith(Programs.BATCH)) {
        agent.starts().stream()
            .map(Start::from)
            .forEach(at -> starts.add(Map.entry(agent.name(), at)));
      }
    }
    if (starts.isEmpty()) {
      return Optional.empty();
    }
    starts.sort(Map.Entry.comparingByValue());

    // A script's run begins with its first batch, or with one that it has run already.
    Map.Entry<String, Instant> first = starts.get(0);
    Set<String> inRun = new HashSet<>(Set.of(first.getKey()));
    Optional<Instant> latest = Optional.empty();
    for (Map.Entry<String, Instant> start : starts.subList(1, starts.size())) {
      if (inRun.contains(start.getKey()) || start.getKey().equals(first.getKey())) {
        inRun.clear();
        latest = Optional.of(start.getValue());
      }
      inRun.add(start.getKey());
    }
    // A cleanup may have deleted the registrations of the earlier runs.
    return latest.isEmpty() && job.gathers().anyMatch(it -> wasTriedBefore(it, first.getValue()))
        ? Optional.of(first.getValue())
        : latest;
  }

  private static boolean wasTriedBefore(Gather gather, Instant time) {
    return gather.number() > Gather.NUMBER
        && gather.queries().firstOpenedAt().wall().isBefore(time);
  }
}
