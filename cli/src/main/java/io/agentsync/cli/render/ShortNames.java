package io.agentsync.cli.render;

import io.agentsync.cli.text.TextWidth;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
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
  public static String fitting(Text text, Collection<String> agents, int columns) {
    int excess = TextWidth.of(text.toString()) - columns;
    Text.Agents list =
        text.agents()
            .filter(it -> it.names().stream().anyMatch(agents::contains))
            .findFirst()
            .orElse(null);
    int width = list == null ? 0 : TextWidth.of(list.toString());
    int room = Math.max(width - excess, least(columns));
    if (list == null || room >= width) {
      return text.toString();
    }
    List<String> names =
        list.names().size() + list.more() == 1
            ? list.names()
            : Stream.concat(list.names().stream(), agents.stream()).distinct().toList();
    List<Text.Part> parts = new ArrayList<>(text.parts());
    parts.set(parts.indexOf(list), new Text.Words(first(names, room, "agent")));
    return new Text(parts).toString();
  }
}
