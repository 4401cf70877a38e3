package io.agentsync.cli.coding.setup;

import io.agentsync.cli.coding.setup.TomlOutline.Statement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Edits a TOML file: appends a table, adds and replaces values in it, and removes it. */
final class TomlEditor implements SettingsEditor {

  private final FileChange file;
  private TomlOutline outline;

  TomlEditor(FileChange file) {
    this.file = file;
    this.outline = TomlOutline.of(file);
  }

  @Override
  public JsonNode get(KeyPath path) {
    if (path.isRoot()) {
      return outline.root();
    }
    JsonNode table = get(path.parent());
    if (!table.isMissingNode() && !table.isObject()) {
      throw file.damaged(offset(path.parent()), path.parent() + " must be a table");
    }
    return table.path(path.last().toString());
  }

  @Override
  public int offset(KeyPath path) {
    List<Statement> statements = within(path);
    return statements.isEmpty() ? offset(path.parent()) : statements.get(0).start();
  }

  @Override
  public boolean isHandwritten(KeyPath path) {
    if (!get(path).isObject()) {
      return !hasHeader(path.parent())
          || assignment(path)
              .filter(key -> !hasComment(key.valueStart(), key.valueEnd()))
              .isEmpty();
    }
    return !hasHeader(path) || hasComment(offset(path), end(path));
  }

  @Override
  public void put(KeyPath path, JsonNode value) {
    if (get(path).isMissingNode() && value.isObject()) {
      appendTable(path, value);
    } else if (get(path).isMissingNode()) {
      addKey(path, value);
    } else {
      Statement old = assignment(path).orElseThrow();
      file.replace(old.valueStart(), old.valueEnd(), ValueLayout.inline(value));
    }
    finish("+ " + path + ": " + ValueLayout.inline(value));
  }

  /** Adds a key below the last one of a table that has a header. */
  private void addKey(KeyPath path, JsonNode value) {
    int end =
        outline.statements().stream()
            .dropWhile(line -> !line.path().equals(path.parent()))
            .skip(1)
            .takeWhile(line -> !line.isHeader())
            .mapToInt(Statement::end)
            .max()
            .orElseThrow();
    String line = path.last() + " = " + ValueLayout.inline(value);
    boolean lineEnds = file.text().charAt(end - 1) == '\n';
    file.replace(end, end, lineEnds ? line + file.newline() : file.newline() + line);
  }

  private void appendTable(KeyPath path, JsonNode table) {
    if (assignment(path.parent()).isPresent()) {
      throw SetupException.refused(
          file.path(),
          "line %d: %s is an inline table; rewrite it as a [%s] section"
              .formatted(file.lineAt(offset(path.parent())), path.parent(), path.parent()));
    }
    file.append(
        table
            .propertyStream()
            .map(key -> key.getKey() + " = " + ValueLayout.inline(key.getValue()) + "\n")
            .collect(Collectors.joining("", "[" + path + "]\n", "")));
  }

  /** Removes a table that has no tables below it. */
  @Override
  public void remove(KeyPath path) {
    String before = file.text().substring(0, offset(path));
    String after = file.text().substring(end(path));
    String original = before.replaceFirst("\\r?\\n\\z", "");
    if (before.isEmpty() && after.isBlank()) {
      file.delete("");
    } else {
      file.write((after.isEmpty() || original.endsWith("\n") ? original : before) + after);
    }
    finish("- " + path);
  }

  /** Parses the result of an edit, so that no invalid text is ever written. */
  private void finish(String description) {
    outline = TomlOutline.of(file);
    file.describe(description);
  }

  private boolean hasComment(int start, int end) {
    return TomlOutline.hasComment(file.text().substring(start, end));
  }

  private boolean hasHeader(KeyPath path) {
    return within(path).stream().anyMatch(line -> line.isHeader() && line.path().equals(path));
  }

  private Optional<Statement> assignment(KeyPath path) {
    return within(path).stream()
        .filter(line -> !line.isHeader() && line.path().equals(path))
        .findFirst();
  }

  private int end(KeyPath path) {
    return within(path).stream().mapToInt(Statement::end).max().orElseThrow();
  }

  private List<Statement> within(KeyPath path) {
    return outline.statements().stream().filter(line -> line.path().startsWith(path)).toList();
  }
}
