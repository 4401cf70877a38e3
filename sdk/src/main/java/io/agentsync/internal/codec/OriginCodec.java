package io.agentsync.internal.codec;

import io.agentsync.internal.syncpoint.OriginRecord;
import io.agentsync.internal.syncpoint.OriginRecord.Called;
import io.agentsync.internal.syncpoint.OriginRecord.LaterFormat;
import io.agentsync.internal.syncpoint.OriginRecord.MadeFrom;
import io.agentsync.internal.syncpoint.OriginRecord.Revise;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.Origin.NamedFile;
import io.agentsync.model.report.StageCall;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Converts the records about the origins of results, on behalf of {@link GatherRecordCodec}. */
final class OriginCodec {

  /** The format of a gather's journal from its first {@link Revise} on. */
  static final long REVISED = 3;

  private static final char READ = '<';
  private static final char WRITTEN = '>';

  private OriginCodec() {}

  /** Reads the rest of an evidence record, or returns null if that is about something else. */
  static @Nullable OriginRecord readEvidence(String op, String agent, FieldReader in)
      throws DamagedRecordException {
    Origin origin = readOrigin(in);
    if (!origin.isEmpty()) {
      return new MadeFrom(op, agent, origin, in.moment());
    }
    Optional<String> environment = in.optionalText("environment");
    if (environment.isEmpty()) {
      return null;
    }
    StageCall call = new StageCall(in.number("resumed"), environment.get());
    return new Called(op, agent, in.optionalFlag("ofLead"), call, in.moment());
  }

  static Origin readOrigin(FieldReader in) throws DamagedRecordException {
    Optional<String> files = in.optionalText("files");
    Optional<String> directory = in.optionalText("directory");
    return files.isEmpty() && directory.isEmpty()
        ? Origin.NONE
        : new Origin(directory, files.isEmpty() ? Map.of() : files(files.get()));
  }

  static Revise readRevise(FieldReader in) throws DamagedRecordException {
    return new Revise(
        in.id("op"),
        in.positive("attempt"),
        in.constant("how", Revise.How.values(), null),
        in.agents("workers"),
        in.moment());
  }

  private static Map<Integer, NamedFile> files(String text) throws DamagedRecordException {
    Map<Integer, NamedFile> files = new HashMap<>();
    for (String file : text.split(" ", -1)) {
      int mark = Math.max(file.indexOf(READ), file.indexOf(WRITTEN));
      try {
        files.put(
            Integer.parseUnsignedInt(file.substring(0, Math.max(0, mark))),
            new NamedFile(file.substring(mark + 1), file.charAt(mark) == WRITTEN));
      } catch (NumberFormatException e) {
        throw new DamagedRecordException("has an entry in \"files\" without a position");
      }
    }
    return files;
  }

  static void write(FieldWriter out, Origin origin) {
    if (!origin.files().isEmpty()) {
      StringBuilder files = new StringBuilder();
      for (Map.Entry<Integer, NamedFile> file : new TreeMap<>(origin.files()).entrySet()) {
        files.append(files.isEmpty() ? "" : " ").append(file.getKey());
        files.append(file.getValue().written() ? WRITTEN : READ).append(file.getValue().digest());
      }
      out.put("files", files.toString());
    }
    out.put("directory", origin.directory());
  }

  /** Writes all fields but the time. */
  static void write(FieldWriter out, OriginRecord record) {
    if (record instanceof MadeFrom it) {
      write(out.put("kind", "evidence").put("op", it.op()).put("agent", it.agent()), it.origin());
    } else if (record instanceof Called it) {
      out.put("kind", "evidence").put("op", it.op()).put("agent", it.agent());
      out.put("environment", it.call().environment()).put("resumed", it.call().run());
      out.putIfTrue("ofLead", it.ofLead());
    } else if (record instanceof Revise it) {
      out.put("kind", "revise").put("op", it.op()).put("attempt", it.attempt());
      out.put("how", it.how().name()).put("workers", it.workers());
    } else if (record instanceof LaterFormat it) {
      out.put("kind", FieldWriter.HEAD).put("version", REVISED).put("op", it.op());
    }
  }
}
