package io.agentsync.model.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides what people call the workers that the library has named, and which workers they mean. A
 * worker is called after its input: by its display name, or else by its label. A long name is
 * reduced to what tells it from the others. A step goes by its own ID.
 */
public final class WorkerLabels {

  private static final int SHORTEST_DIGEST = 2;

  /** A label of this length may be only the beginning of a name. */
  private static final int CUT_LABEL = 23;

  private static final int LONGEST_IN_LIST = 60;

  private static final Pattern NOT_A_WORD = Pattern.compile("[^A-Za-z0-9]+");

  private final Map<String, String> displayNames;
  private final Excerpts excerpts;

  /** Includes the inputs of earlier runs, which must not change the labels of the current ones. */
  private final Excerpts withFormer;

  private final Map<String, String> whole;
  private final Map<String, String> shown;

  /** Labels the workers of a fan-out. */
  public WorkerLabels(String stage, Collection<String> workers, Map<String, String> displayNames) {
    this.displayNames = displayNames;
    Map<String, String> names = new TreeMap<>();
    workers.forEach(it ->
        names.put(it, workers.size() == 1 ? displayNames.getOrDefault(it, stage) : plain(it)));
    this.excerpts = new Excerpts(names.values());
    this.withFormer =
        names.keySet().containsAll(displayNames.keySet())
            ? excerpts
            : new Excerpts(displayNames.values());
    this.whole = toldApart(names);
    names.replaceAll((worker, name) -> displayNames.containsKey(worker) ? excerpts.of(name) : name);
    this.shown = toldApart(names);
  }

  /** Where two workers would look alike, each gets as much of its digest as tells them apart. */
  private static Map<String, String> toldApart(Map<String, String> names) {
    Map<String, List<String>> alike = new HashMap<>();
    names.forEach(
        (worker, name) -> alike.computeIfAbsent(name, any -> new ArrayList<>()).add(worker));
    Map<String, String> labels = new TreeMap<>();
    alike.forEach((label, same) -> {
      int length = same.size() == 1 ? 0 : lengthToTellApart(same);
      same.forEach(it ->
          labels.put(
              it, length == 0 ? label : label + "-" + FanOutNames.digest(it).substring(0, length)));
    });
    return labels;
  }

  private String plain(String worker) {
    return displayNames.getOrDefault(worker, FanOutNames.withoutDigest(worker));
  }

  private static int lengthToTellApart(List<String> workers) {
    int longest =
        workers.stream().mapToInt(it -> FanOutNames.digest(it).length()).min().orElseThrow();
    for (int length = SHORTEST_DIGEST; length < longest; length++) {
      int end = length;
      if (workers.stream().map(it -> FanOutNames.digest(it).substring(0, end)).distinct().count()
          == workers.size()) {
        return length;
      }
    }
    return longest;
  }

  /** Returns what a worker is called. One that has had an earlier input gets no digest. */
  public String of(String worker) {
    String known = shown.get(worker);
    if (known != null) {
      return known;
    }
    String name = inFull(worker);
    return displayNames.containsKey(worker) ? withFormer.of(name) : name;
  }

  /** Does the same for a narrow place. The result may still be wider than that. */
  public String of(String worker, int columns) {
    String label = of(worker);
    return Excerpts.width(label) <= columns ? label : excerpts.of(plain(worker), columns);
  }

  /** Returns what a worker is called if its input is not shortened. */
  public String inFull(String worker) {
    String known = whole.get(worker);
    return known == null && !whole.isEmpty() ? plain(worker) : whole.getOrDefault(worker, worker);
  }

  /** Returns a word for a command. Unlike a short label, it does not depend on the other inputs. */
  public String inCommand(String worker) {
    String name = inFull(worker);
    // Such a word would be read as an option, or as a file of arguments.
    return isLong(name) || name.startsWith("-") || name.startsWith("@") ? worker : name;
  }

  /** Returns a label for a list of choices. A shortened one is followed by the worker's name. */
  public String asChoice(String worker) {
    String name = inFull(worker);
    return !isLong(name) || name.equals(worker) ? name : "%s (%s)".formatted(of(worker), worker);
  }

  private static boolean isLong(String name) {
    return name.codePointCount(0, name.length()) > LONGEST_IN_LIST;
  }

  /** Returns the workers whose input begins with a text. */
  public List<String> beginningWith(String typed) {
    return shown.keySet().stream().filter(it -> FreeText.begins(typed, inFull(it))).toList();
  }

  /** Returns the workers that someone may mean. A name as it is stored or shown wins. */
  public List<String> matching(String typed) {
    if (shown.containsKey(typed)) {
      return List.of(typed);
    }
    String display = typed.isBlank() ? typed : FreeText.displayName(typed);
    Predicate<String> ofTyped = FreeText.displaying(typed);
    List<String> exact =
        shown.keySet().stream()
            .filter(it ->
                of(it).equals(typed)
                    || inFull(it).equals(typed)
                    || (displayNames.containsKey(it) && ofTyped.test(plain(it))))
            .toList();
    if (!exact.isEmpty()) {
      return exact;
    }
    List<String> aliased =
        shown.keySet().stream().filter(it -> FanOutNames.isAlias(typed, it)).toList();
    if (!aliased.isEmpty()) {
      return aliased;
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
