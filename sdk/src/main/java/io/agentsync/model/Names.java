package io.agentsync.model;

import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Checks the names of sync points, agents and runs, and sorts them for reports. */
public final class Names {

  /** The rule, as error messages quote it. */
  public static final String RULE =
      "1 to 128 of the characters A-Z a-z 0-9 . _ - : / @ +, the first one a letter, digit or _";

  static final int LONGEST = 128;

  private Names() {}

  /**
   * Returns {@code name} if it is valid.
   *
   * @param what the kind of name for the message, such as "agent id"
   * @throws InvalidRequestException if it is not; the message quotes the rule and suggests a name
   */
  public static String require(String what, @Nullable String name) {
    if (name != null && allowed(name)) {
      return name;
    }
    throw new InvalidRequestException(
        name == null
            ? "null is not a valid %s: use %s.".formatted(what, RULE)
            : NameRefusal.of(what, name));
  }

  /**
   * Checks that all names are valid.
   *
   * @param what the kind of name for the message
   * @throws InvalidRequestException if one is not, or {@code names} is null
   */
  public static void requireAll(String what, @Nullable Collection<String> names) {
    if (names == null) {
      throw new InvalidRequestException(
          "null is not a set of %ss: name at least one.".formatted(what));
    }
    for (String name : names) {
      if (name != null && name.contains(",")) {
        throw new InvalidRequestException(
            NameRefusal.of(what, name) + " If these are several names, pass each one separately.");
      }
      require(what, name);
    }
  }

  /** Returns whether {@code name} is valid. */
  public static boolean allowed(String name) {
    if (name.isEmpty() || name.length() > LONGEST || !begins(name.charAt(0))) {
      return false;
    }
    for (int i = 1; i < name.length(); i++) {
      char c = name.charAt(i);
      if (!begins(c) && ".:/@+-".indexOf(c) < 0) {
        return false;
      }
    }
    return true;
  }

  private static boolean begins(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
  }

  /**
   * Returns the names as an unmodifiable sorted set.
   *
   * @param names any names; copied, unless they are such a set already
   */
  public static Set<String> sorted(Collection<String> names) {
    if (names.isEmpty()) {
      return Set.of();
    }
    return names instanceof SortedNames sorted
        ? sorted
        : new SortedNames(new TreeSet<>(names).toArray(new String[0]));
  }

  /** An unmodifiable set in one array. The sets of agents are copied and compared most often. */
  private static final class SortedNames extends AbstractSet<String> {

    private final String[] names;

    SortedNames(String[] names) {
      this.names = names;
    }

    @Override
    public Iterator<String> iterator() {
      return Arrays.asList(names).iterator();
    }

    @Override
    public int size() {
      return names.length;
    }

    @Override
    public boolean contains(@Nullable Object name) {
      return name instanceof String && Arrays.binarySearch(names, name) >= 0;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof SortedNames set
          ? Arrays.equals(names, set.names)
          : super.equals(other);
    }

    @Override
    public int hashCode() {
      return super.hashCode();
    }
  }
}
