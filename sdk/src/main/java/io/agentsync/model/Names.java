package io.agentsync.model;

import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Validates and sorts the names of sync points, agents and runs.
 *
 * <p>A valid name is 1 to 128 characters long and consists of ASCII letters, digits and the
 * characters {@code . _ - : / @ +}. It must start with a letter, a digit or an underscore. Names
 * are case-sensitive.
 */
public final class Names {

  /** The rule for valid names, as quoted in error messages. */
  public static final String RULE =
      "1 to 128 of the characters A-Z a-z 0-9 . _ - : / @ +, the first one a letter, digit or _";

  static final int LONGEST = 128;

  private Names() {}

  /**
   * Returns {@code name} if it is valid.
   *
   * @param what the kind of name to mention in the error message, such as "agent ID"
   * @throws InvalidRequestException if the name is null or invalid
   */
  public static String require(String what, @Nullable String name) {
    if (name != null && allowed(name)) {
      return name;
    }
    throw new InvalidRequestException(
        name == null
            ? "The %s must not be null. Use %s.".formatted(what, RULE)
            : NameRefusal.of(what, name));
  }

  /**
   * Checks that all names are valid.
   *
   * @param what the kind of name to mention in the error message
   * @throws InvalidRequestException if the collection is null, or any name is null or invalid
   */
  public static void requireAll(String what, @Nullable Collection<String> names) {
    if (names == null) {
      throw new InvalidRequestException(
          "The set of %ss must not be null. Specify at least one.".formatted(what));
    }
    for (String name : names) {
      if (name != null && name.contains(",")) {
        throw new InvalidRequestException(
            NameRefusal.of(what, name) + " If you meant several names, pass each one separately.");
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
   * Returns the names as an unmodifiable sorted set. They are copied unless they came from this
   * method.
   */
  public static Set<String> sorted(Collection<String> names) {
    if (names.isEmpty()) {
      return Set.of();
    }
    return names instanceof SortedNames sorted
        ? sorted
        : new SortedNames(new TreeSet<>(names).toArray(new String[0]));
  }

  /**
   * An unmodifiable set backed by one array, because sets of agents are copied and compared very
   * often.
   */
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
