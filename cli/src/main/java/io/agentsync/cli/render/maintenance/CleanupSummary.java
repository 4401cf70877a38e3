package io.agentsync.cli.render.maintenance;

import io.agentsync.cli.render.BusyStore;
import io.agentsync.cli.render.ModelFields;
import io.agentsync.cli.render.Report;
import io.agentsync.cli.text.AdviceLines;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.cli.text.Table;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.CleanupReport.Item;
import io.agentsync.model.CleanupReport.Kind;
import io.agentsync.model.SyncState;
import io.agentsync.model.report.TrimmedJobs;
import io.agentsync.model.report.UnusedDeclaration;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What a cleanup removed, or would remove.
 *
 * @param erased the removed items that were current, and that the history has not kept
 * @param failed the failed sync points that remain, if the text should mention them
 * @param declarations the unused declarations among the skipped items
 * @param verbose whether the table lists every item, however many there are
 */
public record CleanupSummary(
    String store,
    CleanupReport cleanup,
    Set<Item> erased,
    CleanupOptions options,
    List<WaitStatus> failed,
    List<UnusedDeclaration> declarations,
    boolean verbose)
    implements Report {

  /** Few enough that all three kinds fit on one screen, with their wrapped reasons. */
  private static final int EXAMPLES = 2;

  @Override
  public List<String> table(TextStyle style) {
    List<String> lines = new ArrayList<>();
    lines.add(style.plain("Store: " + store));
    List<Item> removed = removedOnce().stream().filter(it -> verbose || !isLeftover(it)).toList();
    if (!removed.isEmpty() || !cleanup.skipped().isEmpty()) {
      Table table = new Table("ACTION", "KIND", "ID", "REASON");
      boolean manyRemoved = isSummarized(removed);
      List<Item> skipped = skippedWithoutAdvice();
      if (manyRemoved) {
        rows(table, any -> "skipped", skipped);
        rows(table, this::action, removed);
      } else {
        rows(table, this::action, removed);
        rows(table, any -> "skipped", skipped);
      }
      lines.add("");
      lines.addAll(table.wrapped(style));
      if (manyRemoved || isSummarized(cleanup.skipped())) {
        lines.addAll(
            style.wrap(style.paint(Tone.MUTED, "With -o plain, cleanup lists every item.")));
      }
      lines.add("");
    }
    sentences().forEach(it -> lines.addAll(style.wrap(style.plain(it))));
    declarations.stream()
        .min(Comparator.comparing(it -> it.target().syncId(), NameOrder.BY_VALUE))
        .ifPresent(
            first -> first.advice().forEach(it -> lines.addAll(AdviceLines.of("", it, style))));
    if (declarations.size() > 1) {
      lines.addAll(
          style.wrap(
              style.plain(
                  "With -o plain, cleanup lists these commands for each unused declaration.")));
    }
    return lines;
  }

  /** A table would break the commands, so they follow it. */
  private List<Item> skippedWithoutAdvice() {
    Map<Item, String> reasons = new HashMap<>();
    declarations.forEach(it -> reasons.put(it.item(), it.reason()));
    return cleanup.skipped().stream()
        .map(it -> new Item(it.kind(), it.id(), reasons.getOrDefault(it, it.reason())))
        .toList();
  }

  /** The report lists an erased job twice: as a current job, and as a past one. */
  private List<Item> removedOnce() {
    Set<String> jobs = erased.stream().flatMap(it -> it.job().stream()).collect(Collectors.toSet());
    return cleanup.removed().stream()
        .filter(it -> erased.contains(it) || it.job().filter(jobs::contains).isEmpty())
        .toList();
  }

  private boolean isMoved(Item item) {
    return item.kind() != Kind.LEFTOVER && !erased.contains(item);
  }

  private static boolean isLeftover(Item item) {
    return item.kind() == Kind.LEFTOVER && job(item).isEmpty();
  }

  private static boolean isTrimmed(Item item) {
    return TrimmedJobs.jobOf(item).isPresent();
  }

  private static Optional<String> job(Item item) {
    return item.job().or(() -> TrimmedJobs.jobOf(item));
  }

  private String action(Item item) {
    if (isMoved(item)) {
      return cleanup.dryRun() ? "would move" : "moved";
    }
    return cleanup.dryRun() ? "would delete" : "deleted";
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

  private void rows(Table table, Function<Item, String> action, List<Item> all) {
    List<Item> items = NameOrder.within(all, Item::kind, Item::id);
    if (isSummarized(items)) {
      byNoun(items)
          .forEach((noun, its) ->
              its.stream()
                  .collect(Collectors.groupingBy(action, LinkedHashMap::new, Collectors.toList()))
                  .forEach((done, alike) -> examples(table, done, alike, noun)));
    } else {
      items.forEach(item -> row(table, action.apply(item), item));
    }
  }

  /** Adds the first items of a kind, and one row that counts the others. */
  private static void examples(Table table, String action, List<Item> items, String noun) {
    items.stream().limit(EXAMPLES).forEach(item -> row(table, action, item));
    if (items.size() > EXAMPLES) {
      row(table, action, noun, "and %d more".formatted(items.size() - EXAMPLES), "");
    }
  }

  private List<String> sentences() {
    List<String> sentences = new ArrayList<>();
    List<Item> moved = cleanup.removed().stream().filter(this::isMoved).toList();
    List<Item> deleted =
        removedOnce().stream().filter(it -> !isMoved(it) && !isTrimmed(it)).toList();
    long trimmed = cleanup.removed().stream().filter(CleanupSummary::isTrimmed).count();
    if (!moved.isEmpty()) {
      boolean hasJobs = moved.stream().anyMatch(it -> it.job().isPresent());
      sentences.add(
          (cleanup.dryRun() ? "Would be moved to the history: " : "Moved to the history: ")
              + counts(moved)
              + (hasJobs ? " (results are kept)" : ""));
    }
    if (!deleted.isEmpty()) {
      sentences.add(
          (cleanup.dryRun() ? "Would be deleted: " : "Deleted: ")
              + counts(deleted)
              + (!verbose && deleted.stream().anyMatch(CleanupSummary::isLeftover)
                  ? " (-v lists the leftovers: old history and unused files)"
                  : ""));
    }
    if (trimmed > 0) {
      sentences.add(
          (cleanup.dryRun() ? "Would delete" : "Deleted")
              + " the outdated parts of "
              + Phrases.count(trimmed, "job"));
    }
    if (sentences.isEmpty()) {
      String nothing = cleanup.dryRun() ? "Nothing would be removed" : "Nothing was removed";
      sentences.add(failed.isEmpty() && declarations.isEmpty() ? "Nothing to clean up" : nothing);
    }
    if (!failed.isEmpty()) {
      sentences.addAll(keptFailures());
    }
    if (!cleanup.skipped().isEmpty()) {
      sentences.add("Skipped: " + counts(cleanup.skipped()));
    }
    return sentences;
  }

  private List<String> keptFailures() {
    List<String> ids = failed.stream().map(it -> it.name().label()).toList();
    String kept =
        "Kept %s: %s"
            .formatted(Phrases.count(failed.size(), "failed sync point"), Phrases.some(ids));
    if (!options.states().contains(SyncState.ERROR)) {
      return List.of(kept, "To remove failures too, use --state completed,error");
    }
    return options.olderThan().isZero()
        ? List.of(kept)
        : List.of(kept, "To remove more recent failures, use a shorter --older-than");
  }

  private static String counts(List<Item> items) {
    List<String> counts = new ArrayList<>();
    byNoun(items).forEach((noun, its) -> counts.add(Phrases.count(its.size(), noun)));
    return Phrases.list(counts);
  }

  private static Map<String, List<Item>> byNoun(List<Item> items) {
    return items.stream()
        .sorted(Comparator.comparing(Item::kind))
        .collect(
            Collectors.groupingBy(CleanupSummary::noun, LinkedHashMap::new, Collectors.toList()));
  }

  private static String noun(Item item) {
    if (isTrimmed(item)) {
      return "part of job";
    }
    if (item.job().isPresent()) {
      return item.kind() == Kind.SYNC_POINT ? "job" : "past job";
    }
    return item.kind() == Kind.SYNC_POINT ? "sync point" : item.kind().label();
  }

  private String removing() {
    return cleanup.dryRun() ? "would remove" : "removed";
  }

  private static void row(Table table, String action, Item item) {
    row(table, action, noun(item), job(item).orElse(item.id()), item.reason());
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
