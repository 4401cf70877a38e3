package io.agentsync.internal.diagnosis.reason;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Names that belong to a reason. A long list comes back from a journal without its end.
 *
 * @param cut whether there were more names than the known ones
 */
public record NameList(List<String> known, boolean cut) {

  public static final NameList EMPTY = of(List.of());

  public static NameList of(Collection<String> names) {
    return new NameList(List.copyOf(names), false);
  }

  public boolean isEmpty() {
    return known.isEmpty() && !cut;
  }

  NameList without(NameList others) {
    Set<String> left = new LinkedHashSet<>(known);
    others.known.forEach(left::remove);
    return of(left);
  }

  /** Returns {@code a, b, c}, which is both the stored and the printed form. */
  public String joined() {
    return String.join(", ", known) + (cut ? ", ..." : "");
  }
}
