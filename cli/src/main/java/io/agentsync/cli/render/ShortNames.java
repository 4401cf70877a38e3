package io.agentsync.cli.render;

import io.agentsync.cli.text.Table;
import io.agentsync.cli.text.TextWidth;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.text.FanOutNames;
import io.agentsync.model.text.Phrases;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shortens the names of agents to make room for a reason. A worker's digest is the first to go. */
public final class ShortNames {

  /** A shorter name would not be recognized. */
  static final int LEAST = 9;

  /** Enough of a digest to tell apart the workers whose inputs begin alike. */
  private static final int OF_DIGEST = 4;

  private final NavigableSet<String> all;

  /** Takes the names that should stay distinct, because each has a row of its own. */
  ShortNames(Collection<String> names) {
    all = new TreeSet<>(names);
  }

  /** Shortens a name, and keeps the end of its digest if another name begins in the same way. */
  String distinct(String name, int columns) {
    String cut = of(name, columns);
    if (!cut.endsWith(TextWidth.GAP) || columns < LEAST + OF_DIGEST) {
      return cut;
    }
    String start = cut.substring(0, cut.length() - TextWidth.GAP.length());
    return Stream.of(all.lower(name), all.higher(name))
            .anyMatch(it -> it != null && it.startsWith(start))
        ? of(name, columns - OF_DIGEST) + TextWidth.tail(name, OF_DIGEST)
        : cut;
  }

  /** Returns a name that fits. Any name but a worker's keeps both of its ends. */
  public static String of(String name, int columns) {
    if (TextWidth.of(name) <= columns || !FanOutNames.hasDigest(name)) {
      return TextWidth.withoutMiddle(name, columns);
    }
    int room = Math.max(1, columns - TextWidth.GAP.length());
    return TextWidth.head(FanOutNames.withoutDigest(name), room) + TextWidth.GAP;
  }

  public static Table.Cell cell(Tone tone, String name) {
    return new Table.Cell(tone, name, columns -> of(name, columns));
  }

  /** Returns the first name and the number of the others, or only a number if that is too long. */
  static String first(List<String> names, int columns) {
    String others = names.size() > 1 ? ", +" + (names.size() - 1) : "";
    int room = columns - others.length();
    return names.size() > 1 && room < Math.min(LEAST, TextWidth.of(names.get(0)))
        ? Phrases.count(names.size(), FanOutNames.hasDigest(names.get(0)) ? "worker" : "agent")
        : of(names.get(0), room) + others;
  }

  /** Returns the room that names keep beside a reason that is too long. */
  static int least(List<String> names, int columns) {
    return FanOutNames.hasDigest(names.get(0)) ? LEAST : Math.max(LEAST, columns / 3);
  }

  /** Shortens the first list of some agents in a text, as far as the rest of the text needs it. */
  public static String inText(String text, Collection<String> agents, int columns) {
    int excess = TextWidth.of(text) - columns;
    List<String> named = excess <= 0 ? List.of() : agents.stream().filter(text::contains).toList();
    if (named.isEmpty()) {
      return text;
    }
    String any = named.stream().map(Pattern::quote).collect(Collectors.joining("|"));
    Matcher list =
        Pattern.compile(
                "(?<![\\w-])(%1$s)(?![\\w-])(?:(?:, | and )(?:%1$s)(?![\\w-]))*( and \\d+ more|, \\+\\d+)?"
                    .formatted(any))
            .matcher(text);
    if (!list.find()) {
      return text;
    }
    String first = list.group(1);
    List<String> names =
        list.group().equals(first)
            ? List.of(first)
            : Stream.concat(Stream.of(first), agents.stream()).distinct().toList();
    int width = TextWidth.of(list.group());
    int room = Math.max(width - excess, least(names, columns));
    return room >= width
        ? text
        : text.substring(0, list.start()) + first(names, room) + text.substring(list.end());
  }
}
