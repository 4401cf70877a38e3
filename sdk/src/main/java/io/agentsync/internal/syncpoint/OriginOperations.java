package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.OriginRecord.Called;
import io.agentsync.internal.syncpoint.OriginRecord.LaterFormat;
import io.agentsync.internal.syncpoint.OriginRecord.MadeFrom;
import io.agentsync.internal.syncpoint.OriginRecord.Revise;
import io.agentsync.model.Moment;
import io.agentsync.model.Names;
import io.agentsync.model.report.CommandWork;
import io.agentsync.model.report.CommandWork.Write;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.StageCall;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map.Entry;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * The operations that write an {@link OriginRecord}. Each appends its record until the gather shows
 * the effect, and returns false if the gather no longer takes it.
 */
public final class OriginOperations {

  /** This many files fit into a record. */
  private static final int FILES_AT_ONCE = 2_000;

  private OriginOperations() {}

  /** Returns the operations that add to the origin of a worker's result; none if it is empty. */
  public static List<Operation<Boolean>> ofOrigin(String worker, Origin origin) {
    List<Operation<Boolean>> operations = new ArrayList<>();
    parts(origin).forEach(part -> operations.add(new AddOrigin(worker, part)));
    return operations;
  }

  /**
   * Returns the operation that records a {@link Called}. It returns false if another call was
   * first.
   */
  public static Operation<Boolean> ofCall(String agent, boolean ofLead, StageCall call) {
    return new AddCall(agent, ofLead, call);
  }

  /** Returns the operations that revise the results of some workers in an open attempt. */
  public static List<Operation<Boolean>> ofRevision(
      long attempt, Revise.How how, Collection<String> workers) {
    List<Operation<Boolean>> operations = new ArrayList<>();
    portions(workers)
        .forEach(it -> operations.add(new Revision(attempt, how, it, false, Optional.empty())));
    return operations;
  }

  /** Splits an origin into parts that each fit into a record. */
  static List<Origin> parts(Origin origin) {
    List<Write> writes = origin.work().map(CommandWork::writes).orElse(List.of());
    if (origin.files().size() + writes.size() <= FILES_AT_ONCE) {
      return origin.isEmpty() ? List.of() : List.of(origin);
    }
    List<Origin> parts = new ArrayList<>();
    new TreeMap<>(origin.files())
        .entrySet().stream()
            .gather(Gatherers.windowFixed(FILES_AT_ONCE))
            .map(some -> some.stream().collect(Collectors.toMap(Entry::getKey, Entry::getValue)))
            .forEach(files -> parts.add(origin.withFiles(files)));
    origin
        .work()
        .ifPresent(work ->
            (writes.isEmpty()
                    ? Stream.of(writes)
                    : writes.stream().gather(Gatherers.windowFixed(FILES_AT_ONCE)))
                .forEach(some ->
                    parts.add(
                        Origin.of(new CommandWork(work.run(), work.from(), work.to(), some)))));
    return parts;
  }

  /** Splits workers into portions whose names each fit into a record. */
  static List<Set<String>> portions(Collection<String> workers) {
    return workers.stream()
        .gather(Gatherers.windowFixed(ReopenOperation.AT_ONCE))
        .map(Names::sorted)
        .toList();
  }

  private static Optional<Gather> writable(SyncPoint point) {
    return point.removed().isPresent() ? Optional.empty() : point.gather();
  }

  private record AddOrigin(String worker, Origin origin) implements Operation<Boolean> {

    @Override
    public Step<Boolean> next(SyncPoint point, Moment now, String freshOp) {
      Gather gather = writable(point).orElse(null);
      return gather == null || gather.origins().knows(worker, origin)
          ? new Step.Done<>(gather != null)
          : new Step.Append<>(new MadeFrom(freshOp, worker, origin, now), this);
    }
  }

  private record AddCall(String agent, boolean ofLead, StageCall call)
      implements Operation<Boolean> {

    @Override
    public Step<Boolean> next(SyncPoint point, Moment now, String freshOp) {
      Gather gather = writable(point).orElse(null);
      if (gather == null) {
        return new Step.Done<>(false);
      }
      Called record = new Called(freshOp, agent, ofLead, call, now);
      boolean first = true;
      for (String worker : record.workers(gather)) {
        StageCall known = gather.origins().callOfWork(call.run(), worker).orElse(null);
        if (known == null) {
          return new Step.Append<>(record, this);
        }
        first &= known.equals(call);
      }
      return new Step.Done<>(first);
    }
  }

  /**
   * Appends a {@link LaterFormat}, and then the {@link Revise}.
   *
   * @param marked whether the first of those has been appended
   * @param written the second, once it has been appended
   */
  private record Revision(
      long attempt, Revise.How how, Set<String> workers, boolean marked, Optional<Revise> written)
      implements Operation<Boolean> {

    @Override
    public Step<Boolean> next(SyncPoint point, Moment now, String freshOp) {
      Gather gather = writable(point).orElse(null);
      if (gather != null && written.flatMap(it -> gather.receipt(it.op())).isPresent()) {
        return new Step.Done<>(true);
      }
      if (gather == null || gather.number() != attempt || !gather.open()) {
        return new Step.Done<>(false);
      }
      if (!marked) {
        return new Step.Append<>(
            new LaterFormat(freshOp, now), new Revision(attempt, how, workers, true, written));
      }
      Revise record = written.orElseGet(() -> new Revise(freshOp, attempt, how, workers, now));
      return new Step.Append<>(
          record, new Revision(attempt, how, workers, true, Optional.of(record)));
    }

    @Override
    public boolean needsDurability() {
      return true;
    }
  }
}
