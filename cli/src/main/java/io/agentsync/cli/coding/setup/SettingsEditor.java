package io.agentsync.cli.coding.setup;

import tools.jackson.databind.JsonNode;

/**
 * Edits values in the text of a settings file, and leaves every other character as it is.
 *
 * <p>Each method throws {@link SetupException} if the file is damaged.
 */
interface SettingsEditor {

  /** Returns the editor for the format of a file. */
  static SettingsEditor of(FileChange file) {
    return file.path().toString().endsWith(".toml") ? new TomlEditor(file) : new JsonEditor(file);
  }

  /** Returns a value, which may be the missing node. */
  JsonNode get(KeyPath path);

  /** Returns where an existing value begins in the text. */
  int offset(KeyPath path);

  /** Returns whether an existing value has comments, or a notation that {@link #put} never uses. */
  boolean isHandwritten(KeyPath path);

  /** Adds or replaces a value. */
  void put(KeyPath path, JsonNode value);

  /** Removes an existing value, and the containers and the file that were created for it. */
  void remove(KeyPath path);
}
