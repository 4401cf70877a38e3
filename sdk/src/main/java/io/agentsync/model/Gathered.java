package io.agentsync.model;

import io.agentsync.model.WorkerFailure.Kind;
import io.agentsync.model.text.PayloadReader;
import io.agentsync.model.text.Payloads;
import io.agentsync.model.text.StoredPayload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a lead gets from a gather: the results of the workers that succeeded, and the reason for
 * each worker that has none.
 *
 * @param <T> the type of the results
 */
public final class Gathered<T> {

  private final SyncResult result;
  private final GatherStatus status;
  private final Optional<ResultMapper> mapper;
  private final Map<String, T> values;
  private final Map<String, WorkerFailure> failures;
  private final List<String> warnings;

  /** The warning about the conversion to this type, which does not apply to another. */
  private final Optional<String> doubt;

  private final Map<String, ErrorDetail> errorDetails;

  /** The workers of a fan-out, in the order of its inputs; otherwise empty. */
  private final List<String> order;

  private final List<String> workers;

  /**
   * Converts the payloads of a result. One that does not match the type becomes a failure, so that
   * it cannot discard the others.
   */
  public Gathered(SyncResult result, GatherStatus status, Class<T> type) {
    this(result, status, type, List.of());
  }

  /** Like the other constructor, with {@link #warnings}. */
  public Gathered(SyncResult result, GatherStatus status, Class<T> type, List<String> warnings) {
    this(result, status, ResultType.of(type), warnings, List.of(), Map.of());
  }

  /** Like the other constructors, with the workers in the order of a fan-out's inputs, if any. */
  Gathered(
      SyncResult result,
      GatherStatus status,
      ResultType<T> type,
      List<String> warnings,
      List<String> order,
      Map<String, ErrorDetail> errorDetails) {
    this.warnings = List.copyOf(warnings);
    this.result = result;
    this.mapper = type.mapper();
    this.status = status;
    this.order = List.copyOf(order);
    this.workers = order.isEmpty() ? List.copyOf(status.point().required()) : this.order;
    Map<String, WorkerFailure> failed = new TreeMap<>(status.failures());
    if (!result.outcome().ofGeneration()) {
      WorkerFailure refused =
          WorkerFailure.of(Kind.MISSING, "has no result, because the lead's call was refused");
      order.forEach(worker -> failed.put(worker, refused));
    } else if (!type.allowsNoResult()) {
      WorkerFailure none = WorkerFailure.of(Kind.UNREADABLE, "succeeded, but delivered no " + type);
      status.succeeded().stream()
          .filter(worker -> !result.payloads().containsKey(worker))
          .forEach(worker -> failed.put(worker, none));
    }
    Map<String, Object> stored = ordered(Payloads.exact(result.payloads()));
    Payloads.damaged(stored)
        .forEach((worker, why) -> {
          stored.remove(worker);
          failed.put(worker, WorkerFailure.of(Kind.UNREADABLE, why));
        });
    this.values =
        type.type().equals(Object.class) ? unconverted(stored) : converted(stored, type, failed);
    this.failures = ordered(failed);
    this.errorDetails = ordered(errorDetails);
    this.doubt = type.allowsNoResult() ? Optional.empty() : renamedField(stored, type);
  }

  /** Returns the payloads themselves, which are parsed only if the caller reads them. */
  @SuppressWarnings("unchecked") // T is Object.
  private Map<String, T> unconverted(Map<String, Object> stored) {
    return (Map<String, T>) Payloads.of(stored);
  }

  /** Also replaces printed JSON with its object, in which a renamed field can be found. */
  private Map<String, T> converted(
      Map<String, Object> results, ResultType<T> type, Map<String, WorkerFailure> failed) {
    PayloadReader reader = PayloadReader.get();
    Map<String, T> converted = new LinkedHashMap<>();
    for (Map.Entry<String, Object> stored : results.entrySet()) {
      String worker = stored.getKey();
      String what = "The payload of agent %s at %s".formatted(worker, result.syncId());
      try {
        Map.Entry<Object, T> read =
            reader.receive(
                type.type(), stored.getValue(), what, it -> Map.entry(it, type.read(it, what)));
        stored.setValue(read.getKey());
        converted.put(worker, read.getValue());
      } catch (AgentSyncException e) {
        failed.put(worker, WorkerFailure.of(Kind.UNREADABLE, String.valueOf(e.getMessage())));
      }
    }
    return converted;
  }

  /** Checks every result, because different versions of the type may have written them. */
  private Optional<String> renamedField(Map<String, Object> stored, ResultType<T> type) {
    PayloadReader reader = PayloadReader.get();
    Optional<PayloadReader.OwnWriter> writer = mapper.map(it -> it::write);
    for (Map.Entry<String, T> each : values.entrySet()) {
      if (stored.get(each.getKey()) instanceof StoredPayload payload) {
        Optional<String> words =
            reader.renamedField(payload, each.getValue(), type.toString(), writer);
        if (words.isPresent()) {
          return Optional.of(
              "The gather %s%s has results that may no longer fit their type. The result of %s %s If the field was renamed, give it an alias or, in a job, replace the results with redo."
                  .formatted(
                      result.syncId(),
                      status.point().run().map(" in "::concat).orElse(""),
                      each.getKey(),
                      words.get()));
        }
      }
    }
    return Optional.empty();
  }

  private <V> Map<String, V> ordered(Map<String, V> byWorker) {
    if (order.isEmpty()) {
      return new TreeMap<>(byWorker);
    }
    Map<String, V> ordered = new LinkedHashMap<>();
    for (String worker : order) {
      V value = byWorker.get(worker);
      if (value != null) {
        ordered.put(worker, value);
      }
    }
    return ordered;
  }

  /**
   * Returns the same outcome, with the stored results converted to another type. If one of its
   * fields seems to have been renamed, a warning is logged, and is among the {@link #warnings}.
   */
  public <U> Gathered<U> as(ResultType<U> type) {
    ResultType<U> mapped = InternalModel.require("type", type).readBy(mapper);
    Gathered<U> converted = new Gathered<>(result, status, mapped, warnings, order, errorDetails);
    converted.doubt.ifPresent(it -> PayloadReader.get().warn(it));
    return converted;
  }

  /**
   * Returns the names of the workers: in the order of the inputs for a fan-out, and otherwise
   * sorted.
   *
   * <p>Whoever reads a fan-out's stored results gets the order of its latest run with those inputs.
   * If the store has no order for them, the workers are sorted by name for such a reader, and
   * {@link #list}, {@link #value} and {@link #failure} follow that order. Running the fan-out again
   * stores the order, and repeats no work that has a result.
   */
  public List<String> workers() {
    return workers;
  }

  /**
   * Returns the result for the input, or the {@linkplain #workers worker}, at a position.
   *
   * @throws IndexOutOfBoundsException if there is no such position
   */
  public Optional<T> value(int index) {
    return Optional.ofNullable(values.get(workers.get(index)));
  }

  /**
   * Returns why there is no result for the input, or the {@linkplain #workers worker}, at a
   * position.
   *
   * @throws IndexOutOfBoundsException if there is no such position
   */
  public Optional<WorkerFailure> failure(int index) {
    return Optional.ofNullable(failures.get(workers.get(index)));
  }

  /** Returns whether the gather was ended or refused because its job was canceled. */
  public boolean canceled() {
    return result.canceled();
  }

  /**
   * Returns the results by worker, in the order of {@link #workers}. A worker that succeeded
   * without a result is among the {@link #failures}, unless the lead asked for {@code Object} or
   * {@code Void}.
   */
  public Map<String, T> values() {
    return Collections.unmodifiableMap(values);
  }

  /**
   * Returns the results in the order of {@link #workers}, which for a fan-out is the order of its
   * inputs. Workers without a result are left out; use {@link #value} to see which.
   */
  public List<T> list() {
    return Collections.unmodifiableList(new ArrayList<>(values.values()));
  }

  /** Returns why each of the other workers has no result, in the order of {@link #workers}. */
  public Map<String, WorkerFailure> failures() {
    return Collections.unmodifiableMap(failures);
  }

  /**
   * Returns the root exception and stack frames, or the end of standard error, of each failed
   * worker that has recorded them.
   */
  public Map<String, ErrorDetail> errorDetails() {
    return Collections.unmodifiableMap(errorDetails);
  }

  /**
   * Returns what the lead should know before it uses the results, in full sentences: for example,
   * that they are from an earlier round, that more workers started than it expected, or that a
   * field of their type seems to have been renamed.
   */
  public List<String> warnings() {
    return Stream.concat(warnings.stream(), doubt.stream()).toList();
  }

  /** Returns the outcome, its cause and the time waited. */
  public SyncResult result() {
    return result;
  }

  /** Returns the state of the gather, which also names any unexpected and late workers. */
  public GatherStatus status() {
    return status;
  }

  /**
   * Returns whether the outcome is {@code COMPLETED} or {@code FORCED}, and enough of the results
   * could be converted.
   */
  public boolean success() {
    long unreadable = failures.values().stream().filter(it -> it.kind() == Kind.UNREADABLE).count();
    long readable = status.succeeded().size() - unreadable;
    return result.success()
        && (unreadable == 0 || status.atLeast().filter(least -> readable >= least).isPresent());
  }

  @Override
  public String toString() {
    return "%s %s: results from %s, failures %s"
        .formatted(result.syncId(), result.outcome(), values.keySet(), failures);
  }
}
