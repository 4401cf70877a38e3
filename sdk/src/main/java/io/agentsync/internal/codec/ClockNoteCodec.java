package io.agentsync.internal.codec;

import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import java.util.Optional;

/** Converts the note in which a session shows the server's time next to its own monotonic time. */
public final class ClockNoteCodec {

  private ClockNoteCodec() {}

  public static byte[] encode(Moment now) {
    return new FieldWriter()
        .put("mono", now.nanos())
        .put("clock", Timestamps.write(now.wall()))
        .put("end", now.nanos())
        .toBytes();
  }

  /**
   * Returns the moment in a note; empty if the note is of another kind, or only partly written.
   *
   * @param domain the domain of the session's monotonic clock
   */
  public static Optional<Moment> decode(byte[] note, Optional<Domain> domain) {
    if (note.length == 0) {
      return Optional.empty();
    }
    try {
      FieldReader in = FieldReader.of(Json.read(note));
      Moment at = new Moment(in.time("clock"), domain, in.number("mono"));
      return in.number("end") == at.nanos() ? Optional.of(at) : Optional.empty();
    } catch (DamagedRecordException other) {
      return Optional.empty();
    }
  }
}
