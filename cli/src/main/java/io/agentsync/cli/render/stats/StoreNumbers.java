package io.agentsync.cli.render.stats;

import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreHealth;
import io.agentsync.model.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Statistics of the store: journals, durability and whether everything is readable. */
record StoreNumbers(StoreHealth numbers, List<Problem> problems) {

  List<String> lines(TextStyle style, boolean verbose) {
    List<String> lines = new ArrayList<>();
    if (verbose) {
      String archived =
          numbers.removedJournals() == 0
              ? ""
              : ", %d archived (%s)"
                  .formatted(numbers.removedJournals(), Phrases.size(numbers.historyBytes()));
      lines.add(style.plain("Journals: %d current%s".formatted(numbers.journals(), archived)));
      lines.add(style.plain("Durability: " + durability()));
    }
    if (!problems.isEmpty()) {
      lines.add(
          style.paint(
              Tone.BAD,
              "%s could not be read, so these statistics may be incomplete"
                  .formatted(Phrases.count(problems.size(), "item"))));
    }
    return lines;
  }

  List<String> plain() {
    return List.of(
        PlainLine.of("store", "readable", problems.isEmpty()),
        PlainLine.of("store", "durability", durability()),
        PlainLine.of("store", "journals", numbers.journals()),
        PlainLine.of("store", "removedJournals", numbers.removedJournals()),
        PlainLine.of("store", "historyBytes", numbers.historyBytes()),
        PlainLine.of("store", "tombstones", numbers.tombstones()),
        PlainLine.of("store", "deadSessions", numbers.deadSessions()));
  }

  JsonFields json() {
    return new JsonFields()
        .put("readable", problems.isEmpty())
        .put("durability", durability())
        .put("journals", numbers.journals())
        .put("removedJournals", numbers.removedJournals())
        .put("historyBytes", numbers.historyBytes())
        .put("tombstones", numbers.tombstones())
        .put("deadSessions", numbers.deadSessions());
  }

  private String durability() {
    return numbers.durability().name().toLowerCase(Locale.ROOT);
  }
}
