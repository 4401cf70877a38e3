package io.agentsync.cli.render;

import io.agentsync.admin.StoreAdmin;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.SyncDiagnosis;
import io.agentsync.model.SyncStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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

  /** Finds the gathers among the sync points that {@code admin} has just read. */
  public static GatherIndex of(StoreAdmin admin, List<SyncStatus> points) {
    return new GatherIndex(points.stream().flatMap(it -> admin.gatherOf(it).stream()).toList());
  }

  /** Finds the gathers among the diagnoses that {@code admin} has just made. */
  public static GatherIndex ofDiagnoses(StoreAdmin admin, List<SyncDiagnosis> diagnoses) {
    return of(admin, diagnoses.stream().map(SyncDiagnosis::status).toList());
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
    return all.stream().filter(it -> new GatherText(it).uncollected()).toList();
  }

  /** Returns all fields of a sync point, and a {@code gather} object if it is a gather. */
  JsonFields json(SyncStatus point) {
    return ModelFields.json(point, find(point));
  }
}
