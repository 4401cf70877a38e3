package io.agentsync.cli.render;

import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.cli.text.Table;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.CleanupReport.Item;
import io.agentsync.model.CleanupReport.Kind;
import io.agentsync.model.text.Phrases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a cleanup removed, or would remove.
 *
 * @param verbose whether the table lists every item, however many there are
 */
public record CleanupSummary(String store, CleanupReport cleanup, boolean verbose)
    implements Report {

  /** Few enough that all three kinds fit on one screen, with their wrapped reasons. */
  private static final int EXAMPLES = 2;

  @Override
  public List<String> table(TextStyle style) {
    List<String> lines = new ArrayList<>();
    lines.add(style.plain("Store: " + store));
    if (!cleanup.removed().isEmpty() || !cleanup.skipped().isEmpty()) {
      Table table = new Table("ACTION", "KIND", "ID", "REASON");
      boolean manyRemoved = isSummarized(cleanup.removed());
      boolean summary = manyRemoved || isSummarized(cleanup.skipped());
      if (manyRemoved) {
        rows(table, "skipped", cleanup.skipped());
        rows(table, removing(), cleanup.removed());
      } else {
        rows(table, removing(), cleanup.removed());
        rows(table, "skipped", cleanup.skipped());
      }
      lines.add("");
      lines.addAll(table.wrapped(style));
      if (summary) {
        lines.addAll(
            style.wrap(style.paint(Tone.MUTED, "With -o plain, cleanup lists every item.")));
      }
      lines.add("");
    }
    lines.add(style.plain(sentence()));
    return lines;
  }

  @Override
  public List<String> plain() {
    List<String> lines = new ArrayList<>();
    cleanup.removed().forEach(item -> lines.add(plain(removing(), item)));
    cleanup.skipped().forEach(item -> lines.add(plain("skipped", item)));
    return lines;
  }

  @Override
  public JsonFields json() {
    return JsonFields.ofStore(store)
        .put("dryRun", cleanup.dryRun())
        .put("removed", cleanup.removed().stream().map(CleanupSummary::json).toList())
        .put("skipped", cleanup.skipped().stream().map(CleanupSummary::json).toList())
        .put("problems", ModelFields.json(cleanup.problems()))
        .put("warnings", cleanup.warnings());
  }

  private boolean isSummarized(List<Item> items) {
    return !verbose && items.size() > BusyStore.MOST_LISTED;
  }

  private void rows(Table table, String action, List<Item> items) {
    if (isSummarized(items)) {
      byNoun(items).forEach((noun, its) -> examples(table, action, its, noun));
    } else {
      items.forEach(item -> row(table, action, item));
    }
  }

  /** Adds the first items of a kind, and one row that counts the others. */
  private static void examples(Table table, String action, List<Item> items, String noun) {
    items.stream().limit(EXAMPLES).forEach(item -> row(table, action, item));
    if (items.size() > EXAMPLES) {
      row(table, action, noun, "and %d more".formatted(items.size() - EXAMPLES), "");
    }
  }

  private String sentence() {
    List<String> counts = new ArrayList<>();
    if (cleanup.removed().stream().noneMatch(item -> item.kind() == Kind.SYNC_POINT)) {
      counts.add("0 sync points");
    }
    byNoun(cleanup.removed())
        .forEach((noun, items) -> counts.add(Phrases.count(items.size(), noun)));
    return (cleanup.dryRun() ? "Would remove" : "Removed")
        + " "
        + String.join(", ", counts)
        + (cleanup.skipped().isEmpty() ? "" : "; skipped " + cleanup.skipped().size());
  }

  private static Map<String, List<Item>> byNoun(List<Item> items) {
    return items.stream()
        .sorted(Comparator.comparing(Item::kind))
        .collect(
            Collectors.groupingBy(CleanupSummary::noun, LinkedHashMap::new, Collectors.toList()));
  }

  private static String noun(Item item) {
    if (item.job().isPresent()) {
      return item.kind() == Kind.SYNC_POINT ? "job" : "past job";
    }
    return item.kind() == Kind.SYNC_POINT ? "sync point" : item.kind().label();
  }

  private String removing() {
    return cleanup.dryRun() ? "would remove" : "removed";
  }

  private static void row(Table table, String action, Item item) {
    row(table, action, noun(item), item.job().orElse(item.id()), item.reason());
  }

  private static void row(Table table, String action, String noun, String id, String reason) {
    table.row(
        Table.cell(action), Table.cell(noun), Table.shortened(Tone.STRONG, id), Table.cell(reason));
  }

  private static String plain(String action, Item item) {
    return PlainLine.of(action, item.kind().label(), item.id(), item.reason());
  }

  private static JsonFields json(Item item) {
    return new JsonFields()
        .put("kind", item.kind().label())
        .put("id", item.id())
        .put("reason", item.reason());
  }
}
