package io.agentsync.internal.codec;

import io.agentsync.internal.syncpoint.ResultReference;
import io.agentsync.model.text.StoredPayload;
import java.nio.charset.StandardCharsets;

/** Converts the records that hold a large result, each with one part of its text (G-17). */
public final class ResultPartCodec {

  /** This many characters fit into a record even if each of them has to be escaped. */
  public static final int MOST_CHARACTERS = 32 * 1024;

  private static final String KIND = "part";

  private ResultPartCodec() {}

  public static byte[] encode(String text) {
    return new FieldWriter().put("kind", KIND).put("text", text).toBytes();
  }

  public static String decode(byte[] record) throws DamagedRecordException {
    FieldReader in = FieldReader.of(Json.read(record));
    if (!in.text("kind").equals(KIND)) {
      throw new DamagedRecordException("is of an unknown kind");
    }
    return in.text("text");
  }

  /** Returns the result that all parts together stand for. */
  public static StoredPayload joined(String parts, ResultReference reference) {
    return reference.isText()
        ? new TextPayload(parts)
        : new PayloadBytes(parts.getBytes(StandardCharsets.UTF_8), reference.subclasses());
  }
}
