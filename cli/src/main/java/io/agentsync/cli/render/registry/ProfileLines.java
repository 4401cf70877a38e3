package io.agentsync.cli.render.registry;

import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.report.AgentEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Shows roles and capabilities below the rows of a table that has no room for them. */
final class ProfileLines {

  /** The columns that these lines replace. */
  static final Set<String> COLUMNS = Set.of("ROLE", "CAPABILITIES");

  private ProfileLines() {}

  /**
   * Returns the table with further lines in each row.
   *
   * @param table the header, and one line for each agent
   */
  static List<String> addTo(
      List<String> table,
      List<AgentEntry> agents,
      Function<AgentEntry, String> roles,
      TextStyle style) {
    List<String> longer = new ArrayList<>(List.of(table.get(0)));
    for (int i = 0; i < agents.size(); i++) {
      List<String> row = new ArrayList<>(List.of(table.get(i + 1)));
      row.addAll(lines("role", List.of(roles.apply(agents.get(i))), style));
      row.addAll(lines("capabilities", agents.get(i).info().syncCapabilities(), style));
      longer.add(String.join("\n", row));
    }
    return longer;
  }

  private static List<String> lines(String label, Collection<String> values, TextStyle style) {
    String text = String.join(", ", values);
    return text.isEmpty() ? List.of() : style.wrap(style.plain("  " + label + ": " + text), 4);
  }
}
