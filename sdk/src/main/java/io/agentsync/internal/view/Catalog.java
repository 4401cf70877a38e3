package io.agentsync.internal.view;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.Listing;
import io.agentsync.journal.Space;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One listing of all names of a kind, which answers the questions about each of its spaces. */
final class Catalog {

  private final NavigableMap<JournalName, Listing> byName = new TreeMap<>();
  private final Map<Space, List<Listing>> bySpace = new HashMap<>();

  Catalog(List<Listing> newestFirst) {
    for (Listing listing : newestFirst) {
      byName.put(listing.name(), listing);
      bySpace.computeIfAbsent(listing.name().space(), any -> new ArrayList<>()).add(listing);
    }
  }

  Optional<Listing> find(JournalName name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** Returns the version of a name, or 0 if the store holds nothing under it. */
  long version(JournalName name) {
    return find(name).map(Listing::version).orElse(0L);
  }

  boolean hasOneSpace() {
    return bySpace.size() == 1;
  }

  List<Space> spaces() {
    return bySpace.keySet().stream().sorted().toList();
  }

  /** Returns the matching names of a space, with the most recently changed first. */
  Stream<JournalName> in(Space space, Predicate<Listing> wanted) {
    return bySpace.getOrDefault(space, List.of()).stream().filter(wanted).map(Listing::name);
  }

  /** Returns all other names: those after the given one, and then those before it. */
  Stream<Listing> after(JournalName name) {
    return Stream.concat(
        byName.tailMap(name, false).values().stream(),
        byName.headMap(name, false).values().stream());
  }
}
