package io.agentsync.cli.coding.setup;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Edits a JSON file.
 *
 * <p>A value becomes the first one in its container, so its removal restores the text exactly. In a
 * container that was empty, it comes directly after the bracket: such a container stays when the
 * value is removed, while one that was created for the value goes with it.
 */
final class JsonEditor implements SettingsEditor {

  private static final Pattern INDENTED = Pattern.compile("\\n([ \\t]+)\"");
  private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");
  private static final Pattern COMMA =
      Pattern.compile("(?:\\s++|//[^\\r\\n]*+|/\\*(?s:.*?)\\*/)*+,");

  private final FileChange file;
  private String parsed = "";
  private Optional<JsonOutline> root = Optional.empty();

  JsonEditor(FileChange file) {
    this.file = file;
  }

  @Override
  public JsonNode get(KeyPath path) {
    return JsonOutline.JSON.readTree(
        find(path).map(value -> text(value.start(), value.end())).orElse(""));
  }

  @Override
  public int offset(KeyPath path) {
    return find(path).orElseThrow().keyStart();
  }

  @Override
  public boolean isHandwritten(KeyPath path) {
    JsonOutline value = find(path).orElseThrow();
    return STRING.matcher(text(value.keyStart(), value.end())).replaceAll("").contains("/");
  }

  @Override
  public void put(KeyPath path, JsonNode value) {
    find(path)
        .ifPresentOrElse(
            old -> file.replace(old.start(), old.end(), ValueLayout.inline(value)),
            () -> insert(path, value));
    finish("+ " + path + ": " + ValueLayout.inline(value));
  }

  /** Adds an element to an array. */
  void prepend(KeyPath array, JsonNode value) {
    insert(array.then(0), value);
    finish("+ " + array.then(0) + ": " + ValueLayout.inline(value));
  }

  @Override
  public void remove(KeyPath path) {
    delete(path);
    finish("- " + path);
  }

  /** Parses the result of an edit, so that no invalid text is ever written. */
  private void finish(String description) {
    parse();
    file.describe(description);
  }

  private void parse() {
    if (!parsed.equals(file.text())) {
      root = file.parsable().isBlank() ? Optional.empty() : Optional.of(JsonOutline.of(file));
      parsed = file.text();
    }
  }

  private Optional<JsonOutline> find(KeyPath path) {
    if (path.isRoot()) {
      parse();
      return root;
    }
    List<JsonOutline> found =
        containerOf(path).stream()
            .flatMap(container -> container.items().stream())
            .filter(item -> item.key().equals(path.last()))
            .toList();
    if (found.size() > 1) {
      throw file.damaged(found.get(1).keyStart(), path + " is defined twice");
    }
    return found.stream().findFirst();
  }

  private Optional<JsonOutline> containerOf(KeyPath path) {
    Optional<JsonOutline> container = find(path.parent());
    boolean array = path.last() instanceof Integer;
    if (container.isPresent()
        && file.text().charAt(container.get().start()) != (array ? '[' : '{')) {
      throw file.damaged(
          container.get().keyStart(),
          path.parent() + " must be an " + (array ? "array" : "object"));
    }
    return container;
  }

  private void insert(KeyPath path, JsonNode value) {
    if (find(KeyPath.of()).isEmpty()) {
      file.append("{\n  " + new ValueLayout("\n  ", "  ").item(path.steps(), value) + "\n}\n");
      return;
    }
    KeyPath outermost = path;
    while (containerOf(outermost).isEmpty()) {
      outermost = outermost.parent();
    }
    JsonOutline container = containerOf(outermost).orElseThrow();
    int at = container.start() + 1;
    String gap = container.items().stream().findFirst().map(this::gapBefore).orElse("");
    List<Object> steps = path.steps().subList(outermost.steps().size() - 1, path.steps().size());
    String item = layoutAfter(text(0, at) + gap).item(steps, value);
    file.replace(at, at, gap + item + (container.items().isEmpty() ? "" : ","));
  }

  private ValueLayout layoutAfter(String text) {
    String indent = text.substring(text.lastIndexOf('\n') + 1).replaceFirst("(?s)[^ \\t].*", "");
    Matcher indented = INDENTED.matcher(file.text());
    return new ValueLayout(file.newline() + indent, indented.find() ? indented.group(1) : "  ");
  }

  private void delete(KeyPath path) {
    JsonOutline item = find(path).orElseThrow();
    if (path.isRoot()) {
      deleteRoot(item);
      return;
    }
    JsonOutline container = containerOf(path).orElseThrow();
    List<JsonOutline> items = container.items();
    int index = items.indexOf(item);
    int endOfPrevious = index > 0 ? items.get(index - 1).end() : container.start();
    if (items.size() == 1 && !gapBefore(item).isEmpty() && !isHandwritten(path.parent())) {
      delete(path.parent());
    } else if (index < items.size() - 1) {
      cutCommaAfter(item);
      cut(item, endOfPrevious);
    } else {
      cut(item, endOfPrevious);
      if (index > 0) {
        cutCommaAfter(items.get(index - 1));
      }
    }
  }

  private void deleteRoot(JsonOutline value) {
    String before = file.parsable().substring(0, value.start());
    if (!(before + file.text().substring(value.end())).isBlank()) {
      file.replace(value.start(), value.end(), "{}");
    } else if (before.endsWith("\n")) {
      file.write(text(0, value.start()).replaceFirst("\\r?\\n\\z", ""));
    } else {
      file.delete("{}\n");
    }
  }

  /** Cuts an item and the whitespace before it, unless that whitespace ends a comment. */
  private void cut(JsonOutline item, int endOfPrevious) {
    boolean afterComment = text(endOfPrevious, item.keyStart()).contains("//");
    boolean endsLine = file.text().startsWith(file.newline(), item.end());
    int spaces = afterComment && !endsLine ? 0 : gapBefore(item).length();
    file.replace(item.keyStart() - spaces, item.end(), "");
  }

  private void cutCommaAfter(JsonOutline item) {
    Matcher comma = COMMA.matcher(file.text());
    if (comma.find(item.end())) {
      file.replace(comma.end() - 1, comma.end(), "");
    }
  }

  private String gapBefore(JsonOutline item) {
    String before = text(0, item.keyStart());
    return before.substring(before.stripTrailing().length());
  }

  private String text(int start, int end) {
    return file.text().substring(start, end);
  }
}
