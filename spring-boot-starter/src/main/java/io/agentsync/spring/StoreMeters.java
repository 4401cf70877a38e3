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
    gauge("waiting.agents", StoreSurvey::syncPoints, StoreMeters::waiting)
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

  private static long waiting(Stream<SyncStatus> syncPoints) {
    return syncPoints
        .filter(SyncStatus::open)
        .flatMap(each -> each.arrived().stream())
        .distinct()
        .count();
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
