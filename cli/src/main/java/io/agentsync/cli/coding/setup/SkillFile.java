package io.agentsync.cli.coding.setup;

import io.agentsync.internal.origin.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Set;

/**
 * Installs, updates and removes one file of the skill, unless the user has edited it.
 *
 * <p>The file's last line holds a checksum of the rest, so any version of setup can recognize an
 * unedited file that another version installed.
 */
final class SkillFile {

  /** Users who set a client up by hand copy the files from this place in the repository. */
  static final String RESOURCES = "/io/agentsync/cli/setup/";

  /** Installed files are recognized by this exact text, so it must never change. */
  private static final String MARK = "sync-diag setup updates this file until it is edited: ";

  /** The checksums of the versions without that line. This list never grows. */
  private static final Set<String> UNMARKED =
      Set.of(
          "98ccf553db79647d",
          "18d4466c33569caf",
          "fd407a053d62fb1c",
          "99b67d3fa1f29f4a",
          "776c50461c207fba");

  private final FileChange file;
  private final String name;

  SkillFile(FileChange file) {
    this.file = file;
    this.name = String.valueOf(file.path().getFileName());
  }

  void install() {
    if (isEdited()) {
      file.note(
          "kept this file because you have edited it. To get the current version, delete it and run setup again.");
      return;
    }
    file.write(marked(resource().stripTrailing() + "\n\n"));
    file.text().lines().forEach(line -> file.describe("+ " + line));
  }

  void remove() {
    if (isEdited()) {
      file.note("kept this file because you have edited it. Delete it if you no longer need it.");
    } else if (file.after().isPresent()) {
      file.delete(file.text());
    }
  }

  private boolean isEdited() {
    // Git may have changed the line endings.
    String text = file.text().replace("\r\n", "\n");
    String body = text.substring(0, text.stripTrailing().lastIndexOf('\n') + 1);
    return !text.isEmpty() && !text.equals(marked(body)) && !UNMARKED.contains(checksum(text));
  }

  String marked(String body) {
    String line = MARK + checksum(body);
    return body + (name.endsWith(".md") ? "<!-- " + line + " -->\n" : "# " + line + "\n");
  }

  private static String checksum(String text) {
    byte[] hash = Sha256.create().digest(text.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(hash, 0, 8);
  }

  private String resource() {
    try (InputStream in =
        Objects.requireNonNull(SkillFile.class.getResourceAsStream(RESOURCES + name))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
    } catch (IOException e) {
      throw SetupException.of(file.path(), e);
    }
  }
}
