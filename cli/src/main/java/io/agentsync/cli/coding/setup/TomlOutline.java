package io.agentsync.cli.coding.setup;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.toml.TomlMapper;

/**
 * Reads a TOML file, and locates its statements: the parser gives values, but not their positions.
 */
record TomlOutline(JsonNode root, List<Statement> statements) {

  private static final TomlMapper TOML = new TomlMapper();

  /** Strings and comments, in which brackets and line feeds mean nothing. */
  private static final Pattern QUOTED =
      Pattern.compile(
          "\"\"\"(?s:[^\"\\\\]++|\\\\.|\"(?!\"\"))*+\"{3,5}|'''(?s:.*?)'{3,5}"
              + "|\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+'|#[^\\r\\n]*+");

  /** In a masked text: the name of a table, or a key and its value. */
  private static final Pattern STATEMENT =
      Pattern.compile(
          "(?:\\[++(?<table>[^\\]]++)|(?<key>[^\\s=][^=]*+)=\\s*+(?<value>[^\\n]*\\S))[^\\n]*+\\n?");

  /**
   * The header of a table, or a key with its value.
   *
   * @param end where the next line begins
   * @param valueStart where the value begins; -1 for a header
   */
  record Statement(KeyPath path, int start, int end, int valueStart, int valueEnd) {

    boolean isHeader() {
      return valueStart < 0;
    }
  }

  /**
   * Reads a file.
   *
   * @throws SetupException if it is not TOML
   */
  static TomlOutline of(FileChange file) {
    String text = file.parsable();
    // The messages of the parser may quote the text, so they are not passed on.
    try {
      return new TomlOutline(TOML.readTree(text), locate(text));
    } catch (JacksonException e) {
      TokenStreamLocation at = e.getLocation();
      throw at == null || at.getLineNr() < 1
          ? SetupException.refused(file.path(), "a value is nested too deeply or is too long")
          : SetupException.damaged(
              file.path(), at.getLineNr(), "expected valid TOML, with no duplicate keys");
    }
  }

  static boolean hasComment(String text) {
    return QUOTED.matcher(text).results().anyMatch(found -> found.group().startsWith("#"));
  }

  private static List<Statement> locate(String text) {
    List<Statement> statements = new ArrayList<>();
    KeyPath table = KeyPath.of();
    Matcher found = STATEMENT.matcher(masked(text));
    while (found.find()) {
      boolean header = found.group("table") != null;
      String name = header ? "table" : "key";
      KeyPath path =
          below(header ? KeyPath.of() : table, text.substring(found.start(name), found.end(name)));
      table = header ? path : table;
      statements.add(
          new Statement(
              path, found.start(), found.end(), found.start("value"), found.end("value")));
    }
    return statements;
  }

  /** Lets the parser resolve the dots, quotes and escapes of a key. */
  private static KeyPath below(KeyPath table, String key) {
    KeyPath path = table;
    for (JsonNode at = TOML.readTree(key + "=0"); at.isObject(); at = at.iterator().next()) {
      path = path.then(at.propertyNames().iterator().next());
    }
    return path;
  }

  /**
   * Returns a text of the same length, without strings and comments, with one statement per line.
   */
  private static String masked(String text) {
    char[] plain =
        QUOTED
            .matcher(text)
            .replaceAll(
                found -> (found.group().startsWith("#") ? " " : "x").repeat(found.group().length()))
            .toCharArray();
    int depth = 0;
    for (int i = 0; i < plain.length; i++) {
      switch (plain[i]) {
        case '[', '{' -> depth++;
        case ']', '}' -> depth--;
        case '\n' -> plain[i] = depth > 0 ? ' ' : '\n';
        default -> {}
      }
    }
    return new String(plain);
  }
}
