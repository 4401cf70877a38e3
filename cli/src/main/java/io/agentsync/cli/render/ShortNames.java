package io.agentsync.cli.render;

import io.agentsync.cli.text.TextWidth;
import io.agentsync.model.text.Phrases;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shortens the names of agents to make room for a reason. */
public final class ShortNames {

  /** A shorter name would not be recognized. */
  private static final int LEAST = 9;

  private ShortNames() {}

  /** Returns the first name and the number of the others, or only a number if that is too long. */
  static String first(List<String> names, int columns, String noun) {
    String others = names.size() > 1 ? ", +" + (names.size() - 1) : "";
    int room = columns - others.length();
    return names.size() > 1 && room < Math.min(LEAST, TextWidth.of(names.get(0)))
        ? Phrases.count(names.size(), noun)
        : TextWidth.withoutMiddle(names.get(0), room) + others;
  }

  /** Returns the room that names keep beside a reason that is too long. */
  static int least(int columns) {
    return Math.max(LEAST, columns / 3);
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
    int room = Math.max(width - excess, least(columns));
    return room >= width
        ? text
        : text.substring(0, list.start())
            + first(names, room, "agent")
            + text.substring(list.end());
  }
}
