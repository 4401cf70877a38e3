package io.agentsync.postgresql;

import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Turns a list of rows into the array parameters of a statement. Every request does this several
 * times, and loops cost a cold JVM much less than streams, both to run and to compile.
 */
final class Columns {

  private Columns() {}

  static <T> long[] numbers(List<T> rows, ToLongFunction<T> value) {
    long[] column = new long[rows.size()];
    for (int i = 0; i < column.length; i++) {
      column[i] = value.applyAsLong(rows.get(i));
    }
    return column;
  }

  static <T> String[] texts(List<T> rows, Function<T, String> value) {
    return fill(new String[rows.size()], rows, value);
  }

  static <T> byte[][] bytes(List<T> rows, Function<T, byte[]> value) {
    return fill(new byte[rows.size()][], rows, value);
  }

  static <T> Boolean[] flags(List<T> rows, Function<T, Boolean> value) {
    return fill(new Boolean[rows.size()], rows, value);
  }

  private static <T, V> V[] fill(V[] column, List<T> rows, Function<T, V> value) {
    for (int i = 0; i < column.length; i++) {
      column[i] = value.apply(rows.get(i));
    }
    return column;
  }
}
