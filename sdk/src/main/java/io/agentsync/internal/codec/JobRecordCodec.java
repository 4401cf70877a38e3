package io.agentsync.internal.codec;

import io.agentsync.internal.syncpoint.JobRecord;
import io.agentsync.internal.syncpoint.JobRecord.Cancel;
import io.agentsync.internal.syncpoint.JobRecord.Checked;
import io.agentsync.internal.syncpoint.JobRecord.Current;
import io.agentsync.internal.syncpoint.JobRecord.Past;
import io.agentsync.model.Names;

/** Converts the records that describe jobs as a whole to JSON and back. */
public final class JobRecordCodec {

  private JobRecordCodec() {}

  /** Returns a record as one JSON object in UTF-8, without a line feed. */
  public static byte[] encode(JobRecord record) {
    FieldWriter out = new FieldWriter();
    if (record instanceof Current) {
      // The first meeting in a job writes this, and a JVM takes several milliseconds to link a
      // switch.
      out.put("kind", "current");
    } else {
      writeRare(out, record);
    }
    return out.put("at", Timestamps.write(record.at())).toBytes();
  }

  private static void writeRare(FieldWriter out, JobRecord record) {
    switch (record) {
      case Cancel it ->
          out.put("kind", "cancel")
              .put("op", it.op())
              .put("actor", it.actor())
              .put("reason", it.reason());
      case Past it ->
          out.put("kind", "past").put("job", it.job()).put("used", Timestamps.write(it.used()));
      case Checked _ -> out.put("kind", "checked");
      case Current _ -> out.put("kind", "current");
    }
  }

  /** Returns the record in a line. */
  public static JobRecord decode(byte[] line) throws DamagedRecordException {
    FieldReader in = FieldReader.of(Json.read(line));
    return switch (in.text("kind")) {
      case "current" -> new Current(in.time("at"));
      case "cancel" ->
          new Cancel(in.id("op"), in.text("actor"), in.optionalText("reason"), in.time("at"));
      case "past" -> new Past(job(in), in.time("used"), in.time("at"));
      case "checked" -> new Checked(in.time("at"));
      default -> throw new DamagedRecordException("is of an unknown kind");
    };
  }

  private static String job(FieldReader in) throws DamagedRecordException {
    String job = in.text("job");
    if (!Names.allowed(job)) {
      throw new DamagedRecordException("has a value in \"job\" that is not a job ID");
    }
    return job;
  }
}
