package io.agentsync.model.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * The order of names in sentences and in tables for people, in which {@code w2} precedes {@code
 * w10}. Whatever programs read or compare stays alphabetical: the sets of the model, stored
 * records, arrays in JSON and the keys of alarms.
 */
public final class NameOrder {

  /** Compares numbers by value, and all else alphabetically. Only equal names compare as equal. */
  public static final Comparator<String> BY_VALUE = NameOrder::compare;

  private NameOrder() {}

  public static List<String> sorted(Collection<String> names) {
    return names.stream().sorted(BY_VALUE).toList();
  }

  /**
   * Returns names in the order in which to show them. An alphabetical set is sorted. The order of a
   * list or of another set means something, as with phases, inputs and rankings, so it stays.
   */
  public static List<String> shown(Collection<String> names) {
    List<String> all = List.copyOf(names);
    return names instanceof Set ? ifAlphabetical(all, it -> it) : all;
  }

  /** Sorts rows by name if they are in alphabetical order. */
  public static <T> List<T> ifAlphabetical(List<T> rows, Function<T, String> name) {
    return isAlphabetical(rows, name)
        ? rows.stream().sorted(Comparator.comparing(name, BY_VALUE)).toList()
        : rows;
  }

  /** Sorts each run of adjacent rows of one group, if that run is in alphabetical order. */
  public static <T> List<T> within(List<T> rows, Function<T, ?> group, Function<T, String> name) {
    List<T> all = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= rows.size(); to++) {
      if (to == rows.size() || !group.apply(rows.get(to)).equals(group.apply(rows.get(from)))) {
        all.addAll(ifAlphabetical(rows.subList(from, to), name));
        from = to;
      }
    }
    return all;
  }

  private static <T> boolean isAlphabetical(List<T> rows, Function<T, String> name) {
    for (int i = 1; i < rows.size(); i++) {
      if (name.apply(rows.get(i - 1)).compareTo(name.apply(rows.get(i))) > 0) {
        return false;
      }
    }
    return true;
  }

  private static int compare(String one, String other) {
    int i = 0;
    int j = 0;
    while (i < one.length() && j < other.length()) {
      if (isDigit(one, i) && isDigit(other, j)) {
        i = afterZeros(one, i);
        j = afterZeros(other, j);
        // A number may be too long for any type, so its length and its first other digit decide.
        int order = 0;
        for (; isDigit(one, i) && isDigit(other, j); i++, j++) {
          order = order == 0 ? one.charAt(i) - other.charAt(j) : order;
        }
        if (isDigit(one, i) || isDigit(other, j)) {
          return isDigit(one, i) ? 1 : -1;
        }
        if (order != 0) {
          return order;
        }
      } else if (one.charAt(i) != other.charAt(j)) {
        return one.charAt(i) - other.charAt(j);
      } else {
        i++;
        j++;
      }
    }
    int longer = Boolean.compare(i < one.length(), j < other.length());
    return longer != 0 ? longer : one.compareTo(other);
  }

  private static int afterZeros(String name, int from) {
    int at = from;
    while (at < name.length() && name.charAt(at) == '0') {
      at++;
    }
    return at;
  }

  private static boolean isDigit(String name, int at) {
    return at < name.length() && name.charAt(at) >= '0' && name.charAt(at) <= '9';
  }
}
