package io.agentsync.internal.codec;

import io.agentsync.internal.registry.ActivityRecord;
import io.agentsync.internal.registry.ActivityRecord.Arrived;
import io.agentsync.internal.registry.ActivityRecord.Printed;
import io.agentsync.internal.registry.ActivityRecord.Queued;
import io.agentsync.internal.registry.ActivityRecord.Rejected;
import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.internal.registry.ActivitySample.ExecutingThread;
import io.agentsync.internal.registry.WaitsFor;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.ProcessEvidence.Blocked;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.text.FreeText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts the records of an agent's activity journal to JSON and back. */
public final class ActivityRecordCodec {

  /** Together with {@link #MOST_ITEMS}, keeps a record small whatever a thread is called. */
  private static final int LONGEST_TEXT = 500;

  /** More frames, lock owners or processes than this would not help a reader. */
  private static final int MOST_ITEMS = 32;

  /** A few names are enough to recognize a pool. */
  private static final int MOST_BUSY = 3;

  private ActivityRecordCodec() {}

  /** Returns a record as one JSON object in UTF-8, without a line feed. */
  public static byte[] encode(ActivityRecord record) {
    return write(new FieldWriter(), record).toBytes();
  }

  /** Returns the tombstone of a rotated journal, which hands on the given records. */
  public static byte[] encodeSummary(List<ActivityRecord> records) {
    FieldWriter out = new FieldWriter().put("kind", "summary");
    return out.putObjects("records", records, ActivityRecordCodec::write).toBytes();
  }

  /**
   * Returns the record in those bytes, or the records of a summary.
   *
   * @throws DamagedRecordException if they are not valid, or of an unknown kind
   */
  public static List<ActivityRecord> decode(byte[] bytes) throws DamagedRecordException {
    FieldReader in = FieldReader.of(Json.read(bytes));
    if (!in.text("kind").equals("summary")) {
      return List.of(read(in));
    }
    List<ActivityRecord> records = new ArrayList<>();
    for (FieldReader record : in.objects("records")) {
      records.add(read(record));
    }
    // Earlier versions have stored these two kinds beside the others.
    if (in.find("queued") != null) {
      for (FieldReader record : in.objects("queued")) {
        records.add(read(record));
      }
    }
    FieldReader stderr = in.findObject("stderr");
    if (stderr != null) {
      records.add(read(stderr));
    }
    return records;
  }

  private static FieldWriter write(FieldWriter out, ActivityRecord record) {
    return switch (record) {
      case Sampled it -> sample(begin(out, "sample", it), it.sample());
      case Printed it -> {
        ErrorDetailCodec.write(begin(out, "stderr", it), it.detail());
        yield out;
      }
      case Queued it ->
          begin(out, "queued", it)
              .put("caller", it.caller())
              .put("session", it.session())
              .timeWithClock("since", it.since())
              .putIfTrue("over", it.over());
      case Rejected it ->
          begin(out, "rejected", it)
              .put("syncId", cut(it.syncId()))
              .put("reason", cut(it.reason()));
      case Arrived it -> begin(out, "arrived", it);
    };
  }

  private static FieldWriter begin(FieldWriter out, String kind, ActivityRecord record) {
    return out.put("kind", kind)
        .put("registeredAt", Timestamps.write(record.registeredAt()))
        .at(record.written());
  }

  private static ActivityRecord read(FieldReader in) throws DamagedRecordException {
    return switch (in.text("kind")) {
      case "sample" -> new Sampled(in.time("registeredAt"), in.moment(), sample(in));
      case "stderr" ->
          new Printed(in.time("registeredAt"), in.time("at"), ErrorDetailCodec.read(in));
      case "arrived" -> new Arrived(in.time("registeredAt"), in.moment());
      case "queued" ->
          new Queued(
              in.time("registeredAt"),
              in.time("at"),
              in.text("caller"),
              in.text("session"),
              in.timeWithClock("since"),
              in.flag("over"));
      case "rejected" ->
          new Rejected(
              in.time("registeredAt"), in.time("at"), in.text("syncId"), in.text("reason"));
      default -> throw new DamagedRecordException("is of an unknown kind");
    };
  }

  private static FieldWriter sample(FieldWriter out, ActivitySample it) {
    out.timeWithClock("lastProgress", it.progressed());
    out.putIfTrue("progressing", it.progressing()).put("steps", it.earlierSteps());
    out.put("longestStepMillis", Math.max(0, it.longestEarlierStep().toMillis()));
    out.putIfTrue("selfReported", it.selfReported()).putIfTrue("stopped", it.stopped());
    out.putIfTrue("unmeasured", it.unmeasured());
    if (it.executingThread() != ExecutingThread.UNKNOWN) {
      out.put("executingThread", it.executingThread().name());
    }
    if (it.waitsFor() != WaitsFor.NOBODY) {
      out.put("waitsFor", it.waitsFor().name());
    }
    it.thread().ifPresent(thread -> thread(out.begin("thread"), thread).end());
    it.processes().ifPresent(processes -> processes(out.begin("processes"), processes).end());
    return out;
  }

  private static ActivitySample sample(FieldReader in) throws DamagedRecordException {
    return new ActivitySample(
        in.timeWithClock("lastProgress"),
        in.flag("progressing"),
        in.optionalCount("steps").orElse(0),
        in.optionalMillis("longestStepMillis").orElse(Duration.ZERO),
        thread(in.findObject("thread")),
        processes(in.findObject("processes")),
        in.flag("selfReported"),
        in.flag("stopped"),
        in.flag("unmeasured"),
        in.lenientConstant("executingThread", ExecutingThread.values())
            .orElse(ExecutingThread.UNKNOWN),
        in.lenientConstant("waitsFor", WaitsFor.values()).orElse(WaitsFor.NOBODY));
  }

  private static FieldWriter thread(FieldWriter out, ThreadEvidence it) {
    return out.put("name", cut(it.name()))
        .put("state", it.state().name())
        .put("call", it.call().map(ActivityRecordCodec::cut))
        .put("caller", it.caller().map(ActivityRecordCodec::cut))
        .putIfAny("frames", cut(it.frames()))
        .putIfAny("lockOwners", cut(it.lockOwners()))
        .put("pool", it.pool().map(ActivityRecordCodec::cut))
        .put("gcPercent", it.gcPercent())
        .putIfAny("busyThreads", cut(it.busyThreads().stream().limit(MOST_BUSY).toList()));
  }

  private static Optional<ThreadEvidence> thread(@Nullable FieldReader in)
      throws DamagedRecordException {
    if (in == null) {
      return Optional.empty();
    }
    return Optional.of(
        new ThreadEvidence(
            in.text("name"),
            in.constant("state", ThreadEvidence.State.values(), null),
            in.optionalText("call"),
            in.optionalText("caller"),
            in.textsInOrder("frames"),
            in.textsInOrder("lockOwners"),
            in.optionalText("pool"),
            in.optionalCount("gcPercent").orElse(0),
            in.textsInOrder("busyThreads")));
  }

  private static FieldWriter processes(FieldWriter out, ProcessEvidence it) {
    return out.putIfTrue("working", it.working())
        .put("periodMillis", Math.max(0, it.period().toMillis()))
        .put("cpuPercent", it.cpuPercent())
        .put("bytesRead", it.bytesRead())
        .put("bytesWritten", it.bytesWritten())
        .putObjects("blocked", first(it.blocked()), ActivityRecordCodec::blocked)
        .putIfTrue("detached", it.detached());
  }

  private static void blocked(FieldWriter out, Blocked it) {
    out.put("program", cut(it.program())).put("pid", it.pid());
    out.put("on", it.on().name()).put("detail", cut(it.detail()));
  }

  private static Optional<ProcessEvidence> processes(@Nullable FieldReader in)
      throws DamagedRecordException {
    if (in == null) {
      return Optional.empty();
    }
    List<Blocked> blocked = new ArrayList<>();
    for (FieldReader process : in.objects("blocked")) {
      blocked.add(
          new Blocked(
              process.text("program"),
              process.number("pid"),
              process.constant("on", ProcessEvidence.Wait.values(), null),
              process.optionalText("detail").orElse("")));
    }
    return Optional.of(
        new ProcessEvidence(
            in.flag("working"),
            in.optionalMillis("periodMillis").orElse(Duration.ZERO),
            (int) Math.min(figure(in, "cpuPercent"), Integer.MAX_VALUE),
            figure(in, "bytesRead"),
            figure(in, "bytesWritten"),
            blocked,
            in.flag("detached")));
  }

  /** Returns a figure, or -1 if the platform did not provide it. */
  private static long figure(FieldReader in, String name) throws DamagedRecordException {
    return in.find(name) instanceof Long value && value >= 0 ? value : -1;
  }

  private static String cut(String text) {
    return FreeText.truncate(text, LONGEST_TEXT);
  }

  private static List<String> cut(List<String> texts) {
    return first(texts).stream().map(ActivityRecordCodec::cut).toList();
  }

  private static <T> List<T> first(List<T> items) {
    return items.subList(0, Math.min(items.size(), MOST_ITEMS));
  }
}
