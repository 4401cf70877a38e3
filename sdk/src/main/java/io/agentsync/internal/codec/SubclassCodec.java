package io.agentsync.internal.codec;

import io.agentsync.model.text.SentSubclass;
import io.agentsync.model.text.StoredPayload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts the field {@code subclasses}, which follows the payload in a record. */
final class SubclassCodec {

  private static final String FIELD = "subclasses";

  /** Bounds the field, which does not count toward the limit on a gather's results. */
  private static final int MOST_BYTES = 4 * 1024;

  private SubclassCodec() {}

  static FieldWriter write(FieldWriter out, Optional<StoredPayload> payload) {
    if (payload.isEmpty() || payload.get().subclasses().isEmpty() || out.omitsSubclasses) {
      return out;
    }
    List<SentSubclass> fitting = new ArrayList<>();
    int room = MOST_BYTES - "[]".length();
    for (SentSubclass subclass : payload.get().subclasses()) {
      int size = fields(new FieldWriter(), subclass).toBytes().length + ",".length();
      if (size <= room) {
        fitting.add(subclass);
        room -= size;
      }
    }
    return out.putObjects(FIELD, fitting, SubclassCodec::fields);
  }

  private static FieldWriter fields(FieldWriter out, SentSubclass it) {
    return out.put("path", it.path()).put("class", it.type()).put("bases", it.bases());
  }

  /** Skips what is invalid, so that the record still counts. */
  static List<SentSubclass> read(FieldReader in) throws DamagedRecordException {
    if (!(in.find(FIELD) instanceof List<?> entries)) {
      return List.of();
    }
    List<SentSubclass> subclasses = new ArrayList<>();
    for (Object entry : entries) {
      if (entry instanceof Map<?, ?> fields
          && fields.get("path") instanceof String path
          && fields.get("class") instanceof String type
          && fields.get("bases") instanceof List<?> bases
          && bases.stream().allMatch(String.class::isInstance)) {
        subclasses.add(
            new SentSubclass(path, type, bases.stream().map(String.class::cast).toList()));
      }
    }
    return List.copyOf(subclasses);
  }

  /** Adds subclasses to a payload that has just been read or written. */
  static Optional<StoredPayload> attach(
      Optional<StoredPayload> payload, List<SentSubclass> subclasses) {
    return !subclasses.isEmpty() && payload.orElse(null) instanceof PayloadBytes bytes
        ? Optional.of(new PayloadBytes(bytes.json, subclasses, bytes.mayHaveSets()))
        : payload;
  }
}
