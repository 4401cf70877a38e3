package io.agentsync.cli.render;

import io.agentsync.model.GatherStatus;
import io.agentsync.model.SyncDiagnosis;
import io.agentsync.model.SyncStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Says which of the sync points on a screen are gathers. It is immutable. */
public final class GatherIndex {

  public static final GatherIndex NONE = new GatherIndex(List.of());

  private final List<GatherStatus> all;
  private final Map<List<Object>, GatherStatus> byPlace = new HashMap<>();

  /** Indexes gathers by their run and ID. */
  public GatherIndex(List<GatherStatus> gathers) {
    all = List.copyOf(gathers);
    all.forEach(it -> byPlace.put(List.of(it.point().run(), it.point().syncId()), it));
  }

  /**
   * Finds the gathers among the sync points that were just read, with {@code StoreAdmin.gatherOf}.
   */
  public static GatherIndex of(
      Function<SyncStatus, Optional<GatherStatus>> gatherOf, List<SyncStatus> points) {
    return new GatherIndex(points.stream().flatMap(it -> gatherOf.apply(it).stream()).toList());
  }

  /**
   * Finds the gathers among the diagnoses that were just made, with {@code StoreAdmin.gatherOf}.
   */
  public static GatherIndex ofDiagnoses(
      Function<SyncStatus, Optional<GatherStatus>> gatherOf, List<SyncDiagnosis> diagnoses) {
    return of(gatherOf, diagnoses.stream().map(SyncDiagnosis::status).toList());
  }

  /** Returns the gather that a status stands for, or empty for an ordinary sync point. */
  public Optional<GatherStatus> find(SyncStatus point) {

    return all.isEmpty()
        ? Optional.empty()
        : Optional.ofNullable(byPlace.get(List.of(point.run(), point.syncId())));
  }

  List<GatherStatus> all() {
    return all;
  }

  /** Returns the gathers with deliveries that no lead has collected or is waiting for. */
  List<GatherStatus> uncollected() {
    return all.stream().filter(it -> new GatherPhrases(it).uncollected()).toList();
  }

  /** Returns all fields of a sync point, and a {@code gather} object if it is a gather. */
  JsonFields json(SyncStatus point) {
    return ModelFields.json(point, find(point));
  }
}
