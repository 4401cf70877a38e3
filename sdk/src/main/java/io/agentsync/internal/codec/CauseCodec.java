package io.agentsync.internal.codec;

import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.internal.syncpoint.CauseFacts.Wait;
import io.agentsync.model.CauseKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Converts the field {@code cause} of the records that end a generation. */
final class CauseCodec {

  private CauseCodec() {}

  static FieldWriter write(FieldWriter out, Optional<CauseFacts> known) {
    if (known.isEmpty()) {
      return out;
    }
    CauseFacts cause = known.get();
    out.begin("cause").put("kind", cause.kind().name()).put("agents", cause.agents());
    cause.facts().forEach((fact, value) -> out.put(name(fact), value));
    if (!cause.waits().isEmpty()) {
      out.put("waits", (Object) cause.waits().stream().map(CauseCodec::fields).toList());
    }
    return out.end();
  }

  private static Map<String, Object> fields(Wait wait) {
    return new TreeMap<>(
        Map.of("syncId", wait.syncId(), "arrived", wait.arrived(), "missing", wait.missing()));
  }

  /**
   * Reads the cause; none if it is not understood. Its record counts all the same, as it does for
   * processes that do not know the field.
   */
  static Optional<CauseFacts> read(FieldReader record) throws DamagedRecordException {
    if (!(record.find("cause") instanceof Map<?, ?> fields)) {
      return Optional.empty();
    }
    try {
      FieldReader in = FieldReader.of(fields);
      Map<Fact, String> facts = new HashMap<>();
      for (Fact fact : Fact.values()) {
        in.optionalText(name(fact)).ifPresent(value -> facts.put(fact, value));
      }
      List<Wait> waits = new ArrayList<>();
      for (Object each : fields.get("waits") instanceof List<?> list ? list : List.of()) {
        FieldReader wait = FieldReader.of(each instanceof Map<?, ?> object ? object : Map.of());
        waits.add(new Wait(wait.agent("syncId"), wait.agents("arrived"), wait.agents("missing")));
      }
      return Optional.of(
          new CauseFacts(
              in.constant("kind", CauseKind.values(), null), in.agents("agents"), facts, waits));
    } catch (DamagedRecordException notUnderstood) {
      return Optional.empty();
    }
  }

  private static String name(Fact fact) {
    return fact.name().toLowerCase(Locale.ROOT);
  }
}
