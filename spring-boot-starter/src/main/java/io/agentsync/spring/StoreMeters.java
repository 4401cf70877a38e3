package io.agentsync.spring;

import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.StoreSurvey;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Gauges with the names and tags of the metrics that {@code sync-diag} exports. */
final class StoreMeters implements MeterBinder {

  private final SharedReading reading;

  StoreMeters(SharedReading reading) {
    this.reading = reading;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    for (SyncState state : SyncState.values()) {
      gauge(
              "sync.points",
              StoreSurvey::syncPoints,
              all -> all.filter(each -> each.state() == state).count())
          .description("Number of sync points, by state.")
          .tag("state", label(state))
          .register(registry);
    }
    gauge("waiting.agents", StoreMeters::waiting, agents -> agents.distinct().count())
        .description("Number of agents that are waiting at a sync point.")
        .register(registry);
    for (CauseKind kind : CauseKind.values()) {
      gauge("causes", StoreSurvey::causes, all -> all.filter(each -> each.kind() == kind).count())
          .description("Number of diagnosed causes of current and failed waits, by kind.")
          .tag("kind", label(kind))
          .register(registry);
    }
    gauge("blocked.agents", StoreSurvey::causes, StoreMeters::blocked)
        .description("Number of waiting agents that are blocked by a problem that needs attention.")
        .register(registry);
  }

  private <T> Gauge.Builder<SharedReading> gauge(
      String name, Function<StoreSurvey, List<T>> items, ToLongFunction<Stream<T>> number) {
    return Gauge.builder(
        "agent.sync." + name,
        reading,
        shared ->
            shared.get() instanceof SharedReading.Surveyed latest
                ? (double) number.applyAsLong(items.apply(latest.found().survey()).stream())
                : Double.NaN);
  }

  static List<String> waiting(StoreSurvey survey) {
    List<Cause> deaths =
        survey.causes().stream()
            .filter(it -> it.kind() == CauseKind.DIED || it.kind() == CauseKind.DIED_WAITING)
            .filter(it -> !it.over())
            .toList();
    return survey.syncPoints().stream()
        .filter(SyncStatus::open)
        .flatMap(point -> point.arrived().stream().filter(agent -> !hasDied(agent, point, deaths)))
        .toList();
  }

  /** An agent that has died after its arrival may have been restarted, and be waiting elsewhere. */
  private static boolean hasDied(String agent, SyncStatus point, List<Cause> deaths) {
    return deaths.stream()
        .filter(it -> it.agents().contains(agent) && it.run().equals(point.run()))
        .anyMatch(it -> it.kind() == CauseKind.DIED || it.concerns(point));
  }

  private static long blocked(Stream<Cause> causes) {
    return causes
        .filter(cause -> cause.urgent() && !cause.over())
        .flatMap(cause -> cause.blocked().stream())
        .distinct()
        .count();
  }

  private static String label(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
