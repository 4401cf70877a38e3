package io.agentsync.internal.codec;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.BitSet;
import java.util.Optional;
import java.util.zip.CRC32;

/** Converts the question of a cleanup, and the notes in which a session answers it (J-7). */
public final class NamesInUseCodec {

  /** One note of an answer, with the bits of the names that belong to it. */
  public record Part(String question, long index, long count, BitSet bits) {}

  private NamesInUseCodec() {}

  public static byte[] encodeQuestion(String id) {
    return new FieldWriter().put("kind", "question").put("op", id).toBytes();
  }

  /** Returns the ID of a question; empty if the record is damaged. */
  public static Optional<String> decodeQuestion(byte[] record) {
    try {
      return Optional.of(FieldReader.of(Json.read(record)).id("op"));
    } catch (DamagedRecordException e) {
      return Optional.empty();
    }
  }

  public static byte[] encode(Part part) {
    String holds = Base64.getEncoder().encodeToString(part.bits().toByteArray());
    return new FieldWriter()
        .put("answers", part.question())
        .put("part", part.index())
        .put("of", part.count())
        .put("holds", holds)
        .put("crc", checksum(part, holds))
        .toBytes();
  }

  /** Returns the part in a note; empty if the note is of another kind, or only partly written. */
  public static Optional<Part> decode(byte[] note) {
    if (note.length == 0) {
      return Optional.empty();
    }
    try {
      FieldReader in = FieldReader.of(Json.read(note));
      String holds = in.text("holds");
      Part part =
          new Part(
              in.text("answers"),
              in.number("part"),
              in.positive("of"),
              BitSet.valueOf(Base64.getDecoder().decode(holds)));
      return in.number("crc") == checksum(part, holds) ? Optional.of(part) : Optional.empty();
    } catch (DamagedRecordException | IllegalArgumentException other) {
      return Optional.empty();
    }
  }

  private static long checksum(Part part, String holds) {
    CRC32 crc = new CRC32();
    crc.update(
        (part.question() + " " + part.index() + " " + part.count() + " " + holds)
            .getBytes(StandardCharsets.UTF_8));
    return crc.getValue();
  }
}
