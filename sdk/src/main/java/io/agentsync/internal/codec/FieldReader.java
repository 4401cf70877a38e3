package io.agentsync.internal.codec;

import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.model.Domain;
import io.agentsync.model.Durations;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Moment;
import io.agentsync.model.Names;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of one JSON object by name. Refuses missing fields and wrong types, and ignores
 * unknown fields. Callers ask for each field once, in the order in which fields are written.
 */
abstract class FieldReader {

  /** A century. Any duration up to this can be added to a time, or converted to nanoseconds. */
  static final long MOST_MILLIS = Duration.ofDays(36_500).toMillis();

  private static final int LONGEST_ID = 128;

  /** Leaves room for counting on: a damaged head must not use up all numbers. */
  private static final long MOST_COUNTED = Long.MAX_VALUE - 1_000_000_000_000_000L;

  /** Valid agents, by their hash: the same ones come again. A race only costs another check. */
  private static final @Nullable String[] AGENTS = new String[256];

  /** The value of a field that is there, but null. */
  private static final Object NULL = new Object();

  static FieldReader of(Map<?, ?> fields) {
    return new FieldReader() {
      @Override
      @Nullable Object find(String name) {
        return fields.containsKey(name) ? Objects.requireNonNullElse(fields.get(name), NULL) : null;
      }
    };
  }

  /** Returns the value of a field; null if there is no such field. */
  abstract @Nullable Object find(String name) throws DamagedRecordException;

  @Nullable Instant findTime(String name) throws DamagedRecordException {
    String time = find(name, String.class);
    return time == null ? null : Timestamps.parse(time);
  }

  private <T> @Nullable T find(String name, Class<T> type) throws DamagedRecordException {
    Object value = find(name);
    if (value == null || type.isInstance(value)) {
      return type.cast(value);
    }
    throw new DamagedRecordException("has a value of the wrong type in \"%s\"".formatted(name));
  }

  private static <T> T present(String name, @Nullable T value) throws DamagedRecordException {
    if (value == null) {
      throw new DamagedRecordException("has no \"" + name + "\" field");
    }
    return value;
  }

  String text(String name) throws DamagedRecordException {
    return present(name, find(name, String.class));
  }

  Optional<String> optionalText(String name) throws DamagedRecordException {
    return Optional.ofNullable(find(name, String.class));
  }

  long number(String name) throws DamagedRecordException {
    return present(name, find(name, Long.class));
  }

  long positive(String name) throws DamagedRecordException {
    return inRange(name, number(name), 1, Long.MAX_VALUE);
  }

  /** Returns a number of agents; any number above those that can exist means the same. */
  Optional<Integer> optionalCount(String name) throws DamagedRecordException {
    Long value = find(name, Long.class);
    return value == null
        ? Optional.empty()
        : Optional.of((int) Math.min(inRange(name, value, 0, Long.MAX_VALUE), Integer.MAX_VALUE));
  }

  /** Returns a number in a head from which the journal counts on. */
  long count(String name, long least) throws DamagedRecordException {
    return inRange(name, number(name), least, MOST_COUNTED);
  }

  long countOrZero(String name) throws DamagedRecordException {
    Long value = find(name, Long.class);
    return value == null ? 0 : inRange(name, value, 0, MOST_COUNTED);
  }

  private static long inRange(String name, long value, long least, long most)
      throws DamagedRecordException {
    if (value < least || value > most) {
      throw new DamagedRecordException(
          "has \"%s\" set to %d, which is outside the range %d to %d"
              .formatted(name, value, least, most));
    }
    return value;
  }

  boolean flag(String name) throws DamagedRecordException {
    Boolean value = find(name, Boolean.class);
    return value != null && value;
  }

  /** Takes any value but {@code true} for false, so that the record still counts. */
  boolean optionalFlag(String name) throws DamagedRecordException {
    return find(name) instanceof Boolean flag && flag;
  }

  /** Returns the ID of an operation or a session, or a nonce: 1 to 128 characters. */
  String id(String name) throws DamagedRecordException {
    return requireId(name, text(name));
  }

  Optional<String> optionalId(String name) throws DamagedRecordException {
    String id = find(name, String.class);
    return id == null ? Optional.empty() : Optional.of(requireId(name, id));
  }

  Set<String> ids(String name) throws DamagedRecordException {
    Set<String> ids = texts(name);
    for (String id : ids) {
      requireId(name, id);
    }
    return ids;
  }

  private static String requireId(String name, String id) throws DamagedRecordException {
    if (id.isBlank() || id.length() > LONGEST_ID) {
      throw new DamagedRecordException(
          "has a value in \"%s\" that is blank or longer than %d characters"
              .formatted(name, LONGEST_ID));
    }
    return id;
  }

  String agent(String name) throws DamagedRecordException {
    String agent = text(name);
    int slot = agent.hashCode() & (AGENTS.length - 1);
    String known = AGENTS[slot];
    if (known != null && known.equals(agent)) {
      return known;
    }
    AGENTS[slot] = requireAgent(name, agent);
    return agent;
  }

  private static String requireAgent(String name, String agent) throws DamagedRecordException {
    if (!Names.allowed(agent)) {
      throw new DamagedRecordException(
          "has a value in \"%s\" that is not a valid ID".formatted(name));
    }
    return agent;
  }

  Set<String> agents(String name) throws DamagedRecordException {
    return present(name, findAgents(name));
  }

  Set<String> optionalAgents(String name) throws DamagedRecordException {
    Set<String> agents = findAgents(name);
    return agents == null ? Set.of() : agents;
  }

  /** Returns a set of agents; null if there is no such field. */
  @Nullable Set<String> findAgents(String name) throws DamagedRecordException {
    List<?> values = find(name, List.class);
    return values == null ? null : toAgents(name, values);
  }

  static Set<String> toAgents(String name, List<?> values) throws DamagedRecordException {
    Set<String> agents = Names.sorted(toTexts(name, values));
    for (String agent : agents) {
      requireAgent(name, agent);
    }
    return agents;
  }

  Set<String> texts(String name) throws DamagedRecordException {
    List<?> values = find(name, List.class);
    return values == null ? Set.of() : toTexts(name, values);
  }

  private static Set<String> toTexts(String name, List<?> values) throws DamagedRecordException {
    Set<String> texts = new TreeSet<>();
    for (Object value : values) {
      texts.add(toText(name, value));
    }
    return texts;
  }

  List<String> textsInOrder(String name) throws DamagedRecordException {
    List<String> texts = new ArrayList<>();
    for (Object value : list(name)) {
      texts.add(toText(name, value));
    }
    return texts;
  }

  List<FieldReader> objects(String name) throws DamagedRecordException {
    List<FieldReader> objects = new ArrayList<>();
    for (Object value : list(name)) {
      if (!(value instanceof Map<?, ?> fields)) {
        throw new DamagedRecordException(
            "has a value in \"%s\" that is not an object".formatted(name));
      }
      objects.add(of(fields));
    }
    return objects;
  }

  private List<?> list(String name) throws DamagedRecordException {
    List<?> values = find(name, List.class);
    return values == null ? List.of() : values;
  }

  /** Returns a wall-clock time, clamped to the range that {@link Moment} allows. */
  Instant time(String name) throws DamagedRecordException {
    return new Moment(present(name, findTime(name)), Optional.empty(), 0).wall();
  }

  /** Returns a measured duration, which unlike a timeout may be zero. */
  Optional<Duration> optionalMillis(String name) throws DamagedRecordException {
    Long millis = find(name, Long.class);
    return millis == null
        ? Optional.empty()
        : Optional.of(Duration.ofMillis(inRange(name, millis, 0, MOST_MILLIS)));
  }

  Map<String, String> textsByName(String name) throws DamagedRecordException {
    Map<String, String> texts = new TreeMap<>();
    Map<?, ?> fields = find(name, Map.class);
    if (fields != null) {
      for (Map.Entry<?, ?> field : fields.entrySet()) {
        texts.put(toText(name, field.getKey()), toText(name, field.getValue()));
      }
    }
    return texts;
  }

  private static String toText(String name, @Nullable Object value) throws DamagedRecordException {
    if (value instanceof String text) {
      return text;
    }
    throw new DamagedRecordException("has a value in \"%s\" that is not a string".formatted(name));
  }

  /** Returns the constant that a field names. Without the field: {@code absent}, if not null. */
  <E extends Enum<E>> E constant(String name, E[] all, @Nullable E absent)
      throws DamagedRecordException {
    String said = find(name, String.class);
    if (said == null) {
      return present(name, absent);
    }
    for (E known : all) {
      if (known.name().equals(said)) {
        return known;
      }
    }
    throw new DamagedRecordException("has an unknown value in \"" + name + "\"");
  }

  /** Skips an unknown value, so that the record still counts. */
  <E extends Enum<E>> Optional<E> lenientConstant(String name, E[] all)
      throws DamagedRecordException {
    Object said = find(name);
    return Arrays.stream(all).filter(it -> it.name().equals(said)).findFirst();
  }

  @Nullable FieldReader findObject(String name) throws DamagedRecordException {
    Map<?, ?> fields = find(name, Map.class);
    return fields == null ? null : of(fields);
  }

  Optional<Spec> optionalSpec(String name) throws DamagedRecordException {
    FieldReader spec = findObject(name);
    return spec == null ? Optional.empty() : Optional.of(spec.spec());
  }

  Spec spec() throws DamagedRecordException {
    Set<String> required = agents("required");
    CompletionRule rule = rule();
    Duration timeout = duration("timeoutMillis");
    try {
      return new Spec(required, rule, timeout);
    } catch (InvalidRequestException e) {
      throw new DamagedRecordException("has an invalid spec: " + e.getMessage());
    }
  }

  private CompletionRule rule() throws DamagedRecordException {
    return switch (text("rule")) {
      case "all" -> CompletionRule.ALL;
      case "quorum" -> CompletionRule.quorum((int) Math.min(number("quorum"), Integer.MAX_VALUE));
      default -> throw new DamagedRecordException("has an unknown value in \"rule\"");
    };
  }

  /** Returns the payload; empty if it is absent or null. */
  Optional<StoredPayload> payload() throws DamagedRecordException {
    Object value = find(Json.PAYLOAD);
    return value == null || value == NULL ? Optional.empty() : Optional.of(PayloadBytes.of(value));
  }

  Duration duration(String name) throws DamagedRecordException {
    return timeout(number(name));
  }

  Optional<Duration> optionalTimeout(String name) throws DamagedRecordException {
    Long millis = find(name, Long.class);
    return millis == null ? Optional.empty() : Optional.of(timeout(millis));
  }

  private static Duration timeout(long millis) throws DamagedRecordException {
    try {
      return InternalModel.requireTimeout(Duration.ofMillis(millis));
    } catch (InvalidRequestException e) {
      throw new DamagedRecordException(
          "has a timeout that is out of range: " + Durations.format(Duration.ofMillis(millis)));
    }
  }

  void requireKnownVersion() throws DamagedRecordException, UnknownFormatException {
    requireKnownVersion(number("version"));
  }

  static void requireKnownVersion(long version) throws UnknownFormatException {
    if (version != FieldWriter.VERSION) {
      throw new UnknownFormatException(version, FieldWriter.VERSION);
    }
  }

  Moment moment() throws DamagedRecordException {
    return present("at", findMoment());
  }

  /** Returns the moment in an object. */
  Moment moment(String name) throws DamagedRecordException {
    return present(name, findObject(name)).moment();
  }

  /** Reads what {@link FieldWriter#timeWithClock} writes. An invalid clock is ignored. */
  Moment timeWithClock(String name) throws DamagedRecordException {
    Instant time = time(name);
    try {
      FieldReader clock = findObject(name + "Clock");
      Moment found = clock == null ? null : clock.findMoment();
      return found != null && found.wall().equals(time) ? found : Sleeps.wallOnly(time);
    } catch (DamagedRecordException notUnderstood) {
      return Sleeps.wallOnly(time);
    }
  }

  Optional<Moment> optionalMoment() throws DamagedRecordException {
    return Optional.ofNullable(findMoment());
  }

  private @Nullable Moment findMoment() throws DamagedRecordException {
    Instant at = findTime("at");
    if (at == null) {
      return null;
    }
    Optional<Domain> domain = domain();
    Long nanos = find("mono", Long.class);
    return nanos == null ? new Moment(at, Optional.empty(), 0) : new Moment(at, domain, nanos);
  }

  /** Returns the domain of a moment. */
  Optional<Domain> domain() throws DamagedRecordException {
    boolean serverTime = optionalFlag(FieldWriter.SERVER_TIME);
    Object container = find(FieldWriter.BOOT_MOUNTED_IN);
    Optional<String> boot = optionalId("boot");
    Optional<String> namespace = optionalId("timens");
    if (boot.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> host = container instanceof String name ? Optional.of(name) : Optional.empty();
    return Optional.of(new Domain(boot.get(), namespace, host, serverTime));
  }
}
