package io.agentsync.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.agentsync.internal.syncpoint.ResultLimits;
import io.agentsync.model.text.StoredPayload;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a payload or a result only repeats a stored one. A retry may write the same value
 * with its fields in another order, or through another program.
 */
public final class SameValue {

  /** The elements of an array whose order may be arbitrary, and how often each occurs. */
  private record Unordered(Map<Object, Long> counts) {}

  private SameValue() {}

  /** Compares two values, where empty stands for none. */
  public static boolean test(Optional<StoredPayload> given, Optional<StoredPayload> stored) {
    return (given.isPresent() && stored.isPresent())
        ? test(given.get().withRegionsAsIn(stored.get()), stored.get())
        : (given.isEmpty() && stored.isEmpty());
  }

  private static boolean test(StoredPayload given, StoredPayload stored) {
    if (given.isText() != stored.isText()) {
      return false;
    }
    if (Math.max(given.size(), stored.size()) > ResultLimits.IN_RECORD) {
      // Parsing takes ten times the memory, so it is kept for what may be a mere reordering.
      if (checksum(given) == checksum(stored)) {
        return true;
      }
      if (given.isText() || given.size() != stored.size()) {
        return false;
      }
    }
    boolean ordered = !given.mayHaveSets();
    return comparable(given.parse(), ordered).equals(comparable(stored.parse(), ordered));
  }

  private static long checksum(StoredPayload value) {
    CRC32 sum = new CRC32();
    value.passInPieces(piece -> sum.update(piece.getBytes(UTF_8)));
    return sum.getValue();
  }

  private static Object comparable(@Nullable Object value, boolean ordered) {
    return switch (value) {
      case null -> Optional.empty();
      case Map<?, ?> fields -> {
        Map<Object, Object> copy = new HashMap<>();
        fields.forEach((name, each) -> copy.put(name, comparable(each, ordered)));
        yield copy;
      }
      case List<?> elements -> {
        Stream<Object> all = elements.stream().map(it -> comparable(it, ordered));
        yield ordered ? all.toList() : new Unordered(all.collect(groupingBy(it -> it, counting())));
      }
      case Number number -> comparable(number);
      default -> value;
    };
  }

  private static Number comparable(Number number) {
    try {
      return new BigDecimal(number.toString()).stripTrailingZeros();
    } catch (NumberFormatException | ArithmeticException hugeExponent) {
      return number;
    }
  }
}
