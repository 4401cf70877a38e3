package io.agentsync.internal.syncpoint;

import io.agentsync.model.report.FanOutStage;
import io.agentsync.model.text.FanOutNames;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Recognizes the gathers of steps and fan-outs by the names of their lead and their workers. */
public final class FanOutStages {

  private FanOutStages() {}

  public static boolean isFanOut(String id, Gather gather) {
    Gather led = gather.lastLed().orElse(null);
    return led != null
        && led.first()
            .filter(it -> FanOutNames.isFanOut(id, it.agent(), led.spec().required()))
            .isPresent();
  }

  public static Optional<FanOutStage> of(String id, Gather gather) {
    if (!isFanOut(id, gather)) {
      return Optional.empty();
    }
    Gather led = gather.plan().isPresent() ? gather : gather.lastLed().orElseThrow();
    Set<String> workers = led.spec().required();
    Set<String> former = new TreeSet<>();
    if (!gather.reopened()) {
      gather.earlierAndThis().forEach(it -> former.addAll(it.workersSeen().keySet()));
      former.removeAll(workers);
    }
    Set<String> queued = new TreeSet<>(gather.open() ? gather.missing() : Set.of());
    queued.removeIf(it -> gather.startOf(it).isPresent());
    Map<String, String> displayNames = new TreeMap<>(gather.displayNames());
    return Optional.of(
        new FanOutStage(
            id,
            led.first().orElseThrow().agent(),
            workers,
            former,
            queued,
            displayNames,
            gather.isInProgram()));
  }
}
