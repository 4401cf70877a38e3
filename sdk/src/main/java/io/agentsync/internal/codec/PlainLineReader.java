package io.agentsync.internal.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.model.Domain;
import io.agentsync.model.text.StoredPayload;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads plain lines, which nearly all records are, without the JSON library. A plain line has no
 * white space between its tokens, and holds only objects, arrays, true, false, short integers, and
 * ASCII text without escapes.
 *
 * <p>Finds a field only if it comes next in the line. So what was read counts only if the line
 * {@linkplain #isAtEnd() is at its end} then.
 */
final class PlainLineReader extends FieldReader {

  private static final int DEEPEST = 8;
  private static final int MOST_DIGITS = 18;
  private static final byte[] TRUE = "true".getBytes(ISO_8859_1);
  private static final byte[] FALSE = "false".getBytes(ISO_8859_1);
  private static final byte[] NAMESPACE = ",\"timens\"".getBytes(ISO_8859_1);

  private final byte[] line;
  private int at;
  private int depth;

  PlainLineReader(byte[] line) {
    this.line = line;
  }

  /** Returns the fields of the object in the line; null if the line is not plain. */
  static @Nullable Map<?, ?> read(byte[] line) {
    PlainLineReader reader = new PlainLineReader(line);
    try {
      Map<?, ?> fields = reader.object();
      return reader.at == line.length ? fields : null;
    } catch (DamagedRecordException notPlain) {
      return null;
    }
  }

  /** Returns whether all fields were found, and the line is not too long. */
  boolean isAtEnd() {
    return next() == '}' && at == line.length - 1 && line.length <= Json.LONGEST;
  }

  @Override
  @Nullable Object find(String name) throws DamagedRecordException {
    return nextValue(name, true);
  }

  @Override
  Optional<StoredPayload> payload() throws DamagedRecordException {
    if (!comesNext(Json.PAYLOAD)) {
      return Optional.empty();
    }
    if (line.length > Json.SHORT) {
      throw notPlain();
    }
    // A plain value would be written again exactly as it stands here.
    int from = at;
    nextValue(null, true);
    return Optional.of(new PayloadBytes(Arrays.copyOfRange(line, from, at)));
  }

  @Override
  @Nullable Instant findTime(String name) throws DamagedRecordException {
    if (!comesNext(name)) {
      return null;
    }
    int end = at + 1 + Timestamps.LENGTH;
    boolean quoted = end < line.length && line[at] == '"' && line[end] == '"';
    Instant time = quoted ? Timestamps.parse(line, at + 1) : null;
    if (time == null) {
      throw notPlain();
    }
    at = end + 1;
    return time;
  }

  @Override
  @Nullable Set<String> findAgents(String name) throws DamagedRecordException {
    if (!comesNext(name)) {
      return null;
    }
    Set<String> agents = repeated(RepeatedText.agents);
    if (agents == null) {
      int from = at;
      agents = toAgents(name, array());
      if (!agents.isEmpty()) {
        RepeatedText.agents = new RepeatedText<>(Arrays.copyOfRange(line, from, at), agents);
      }
    }
    return agents;
  }

  @Override
  Optional<Domain> domain() throws DamagedRecordException {
    int from = at;
    Optional<Domain> domain = repeated(RepeatedText.domain);
    // The last domain may be only the beginning of this one.
    if (domain == null || RepeatedText.isIn(line, at, NAMESPACE)) {
      at = from;
      domain = super.domain();
      RepeatedText.domain = new RepeatedText<>(Arrays.copyOfRange(line, from, at), domain);
    }
    return domain;
  }

  @Override
  Optional<Spec> optionalSpec(String name) throws DamagedRecordException {
    if (!comesNext(name)) {
      return Optional.empty();
    }
    Optional<Spec> spec = repeated(RepeatedText.spec);
    if (spec == null) {
      int from = at;
      spec = Optional.of(of(object()).spec());
      RepeatedText.spec = new RepeatedText<>(Arrays.copyOfRange(line, from, at), spec);
    }
    return spec;
  }

  /** Returns the value of a text if that comes next, and goes to its end; null otherwise. */
  private <T> @Nullable T repeated(RepeatedText<T> last) {
    if (!last.isIn(line, at)) {
      return null;
    }
    at += last.text.length;
    return last.value;
  }

  /** Returns whether a field comes next, and goes to its value then. */
  private boolean comesNext(String name) throws DamagedRecordException {
    return nextValue(name, false) != null;
  }

  /**
   * Reads the next value. Too long to be inlined, so it is compiled only once.
   *
   * @param name the field that has to come next; null in an array, or if the name has been read
   * @param read false to go to the value only
   * @return null if another field comes next
   */
  private @Nullable Object nextValue(@Nullable String name, boolean read)
      throws DamagedRecordException {
    if (name != null) {
      int quote = at + 2 + name.length();
      if (quote >= line.length || line[quote] != '"' || line[at] != (at == 0 ? '{' : ',')) {
        return null;
      }
      byte[] written = RepeatedText.name(name);
      if (!RepeatedText.isIn(line, at + 1, written)) {
        return null;
      }
      at += 1 + written.length;
      if (!read) {
        return true;
      }
    }
    int first = next();
    int from = at + 1;
    if (first == '"') {
      for (int i = from; i < line.length; i++) {
        byte c = line[i];
        if (c == '"') {
          at = i + 1;
          return new String(line, from, i - from, ISO_8859_1);
        }
        if (c < ' ' || c == '\\') {
          break;
        }
      }
      throw notPlain();
    }
    if (first == '{' || first == '[') {
      if (++depth > DEEPEST) {
        throw notPlain();
      }
      Object value = first == '{' ? object() : array();
      depth--;
      return value;
    }
    byte[] word = first == 't' ? TRUE : FALSE;
    if (RepeatedText.isIn(line, at, word)) {
      at += word.length;
      return first == 't';
    }
    boolean negative = first == '-';
    if (!negative) {
      from = at;
    }
    int end = from;
    long number = 0;
    while (end < line.length && line[end] >= '0' && line[end] <= '9') {
      number = number * 10 + line[end++] - '0';
    }
    int digits = end - from;
    if (digits == 0 || digits > MOST_DIGITS || ((digits > 1 || negative) && line[from] == '0')) {
      throw notPlain();
    }
    at = end;
    return negative ? -number : number;
  }

  private Map<?, ?> object() throws DamagedRecordException {
    Map<String, Object> fields = new LinkedHashMap<>();
    while (goesOn(fields.isEmpty() ? '{' : ',', '}')) {
      if (next() != '"') {
        throw notPlain();
      }
      String name = (String) nextValue(null, true);
      skip(':');
      if (fields.put(name, nextValue(null, true)) != null) {
        throw notPlain();
      }
    }
    return Collections.unmodifiableMap(fields);
  }

  private List<?> array() throws DamagedRecordException {
    List<Object> values = new ArrayList<>();
    while (goesOn(values.isEmpty() ? '[' : ',', ']')) {
      values.add(nextValue(null, true));
    }
    return Collections.unmodifiableList(values);
  }

  /** Goes to the next part of an object or an array; returns false at its end. */
  private boolean goesOn(char before, char end) throws DamagedRecordException {
    if (before != ',' || next() != end) {
      skip(before);
      if (before == ',' || next() != end) {
        return true;
      }
    }
    at++;
    return false;
  }

  private void skip(char wanted) throws DamagedRecordException {
    if (next() != wanted) {
      throw notPlain();
    }
    at++;
  }

  private int next() {
    return at < line.length ? line[at] : -1;
  }

  private static DamagedRecordException notPlain() {
    return new DamagedRecordException("is not plain");
  }
}
