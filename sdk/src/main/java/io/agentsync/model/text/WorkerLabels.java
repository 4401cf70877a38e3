package io.agentsync.model.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides what people call the workers that the library has named, and which workers they mean. A
 * worker is called after its input: by its display name, or else by its label. A step goes by its
 * own ID.
 */
public final class WorkerLabels {

  private static final int SHORTEST_DIGEST = 2;

  /** A label of this length may be only the beginning of a name. */
  private static final int CUT_LABEL = 23;

  private static final int LONGEST_IN_LIST = 60;

  private static final Pattern NOT_A_WORD = Pattern.compile("[^A-Za-z0-9]+");

  private final Map<String, String> displayNames;
  private final Map<String, String> shown = new TreeMap<>();

  /**
   * Labels the workers of a fan-out. Where two would look alike, each gets as much of its digest as
   * tells them apart.
   */
  public WorkerLabels(String stage, Collection<String> workers, Map<String, String> displayNames) {
    this.displayNames = displayNames;
    if (workers.size() == 1) {
      workers.forEach(it -> shown.put(it, displayNames.getOrDefault(it, stage)));
      return;
    }
    Map<String, List<String>> alike = new HashMap<>();
    for (String worker : new TreeSet<>(workers)) {
      alike.computeIfAbsent(plain(worker), any -> new ArrayList<>()).add(worker);
    }
    alike.forEach(
        (label, same) -> {
          int length = same.size() == 1 ? 0 : lengthToTellApart(same);
          same.forEach(
              it ->
                  shown.put(
                      it, length == 0 ? label : label + "-" + digest(it).substring(0, length)));
        });
  }

  private String plain(String worker) {
    return displayNames.getOrDefault(worker, FanOutNames.withoutDigest(worker));
  }

  private static String digest(String worker) {
    return worker.substring(Math.max(0, worker.length() - FanOutNames.DIGEST));
  }

  private static int lengthToTellApart(List<String> workers) {
    int longest = workers.stream().mapToInt(it -> digest(it).length()).min().orElseThrow();
    for (int length = SHORTEST_DIGEST; length < longest; length++) {
      int end = length;
      if (workers.stream().map(it -> digest(it).substring(0, end)).distinct().count()
          == workers.size()) {
        return length;
      }
    }
    return longest;
  }

  /** Returns what a worker is called. One that has had an earlier input gets no digest. */
  public String of(String worker) {
    String known = shown.get(worker);
    return known == null && !shown.isEmpty() ? plain(worker) : shown.getOrDefault(worker, worker);
  }

  /**
   * Returns a label for a list of choices. A long one is cut, and followed by the worker's name.
   */
  public static String asChoice(String label, String worker) {
    String cut = FreeText.truncate(label, LONGEST_IN_LIST);
    return cut.equals(label) || label.equals(worker) ? label : "%s (%s)".formatted(cut, worker);
  }

  /** Returns the workers whose input begins with a text. */
  public List<String> beginningWith(String typed) {
    return shown.keySet().stream().filter(it -> FreeText.begins(typed, of(it))).toList();
  }

  /** Returns the workers that someone may mean. A name as it is stored or shown wins. */
  public List<String> matching(String typed) {
    if (shown.containsKey(typed)) {
      return List.of(typed);
    }
    String display = typed.isBlank() ? typed : FreeText.displayName(typed);
    List<String> exact =
        shown.keySet().stream()
            .filter(it -> of(it).equals(typed) || display.equals(displayNames.get(it)))
            .toList();
    if (!exact.isEmpty()) {
      return exact;
    }
    List<String> labeled = shown.keySet().stream().filter(it -> hasLabel(it, typed)).toList();
    return labeled.isEmpty() ? withPath(asPath(display)::equals) : labeled;
  }

  /**
   * Returns the workers whose inputs are nearest to a text that matches none.
   *
   * @param similar returns the candidates that resemble a text, the closest first
   */
  public List<String> nearest(
      String typed, BiFunction<String, List<String>, List<String>> similar) {
    String path = asPath(typed);
    List<String> sameEnd = withPath(it -> it.endsWith("/" + path) || path.endsWith("/" + it));
    if (!sameEnd.isEmpty()) {
      return sameEnd;
    }
    List<String> near =
        similar.apply(path, shown.keySet().stream().map(it -> asPath(plain(it))).toList());
    return near.isEmpty() ? List.of() : withPath(near.get(0)::equals);
  }

  private List<String> withPath(Predicate<String> wanted) {
    return shown.keySet().stream().filter(it -> wanted.test(asPath(plain(it)))).toList();
  }

  /** Returns the same text for {@code ./a//b} and {@code a/b}. */
  private static String asPath(String input) {
    return input
        .replaceAll("/(\\.?/)+", "/")
        .replaceFirst("^\\./", "")
        .replaceFirst("(?<=.)/$", "");
  }

  private boolean hasLabel(String worker, String typed) {
    String label = FanOutNames.withoutDigest(worker);
    return label.equals(typed)
        ? isCurrent(label, displayNames.getOrDefault(worker, label))
        : typed.length() > label.length() + 1 && worker.startsWith(typed);
  }

  /** A worker keeps its label when its input is renamed, and the old name may be another's now. */
  private static boolean isCurrent(String label, String displayName) {
    return Stream.of(displayName, displayName.substring(displayName.lastIndexOf('/') + 1))
        .map(it -> NOT_A_WORD.matcher(it).replaceAll(" ").strip().replace(' ', '-'))
        .anyMatch(it -> it.equals(label) || (label.length() >= CUT_LABEL && it.startsWith(label)));
  }
}
