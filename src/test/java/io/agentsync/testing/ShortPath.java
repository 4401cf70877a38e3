package io.agentsync.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Creates a temporary directory with a short path that contains no link. The default directory on
 * macOS is behind a link, and leaves no room for the path of a socket.
 */
public final class ShortPath implements TempDirFactory {

  /** Screens show the path, so a random length would move their line breaks from run to run. */
  private static final int NAME_LENGTH = 21;

  @Override
  public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
      throws IOException {
    String parent = OS.WINDOWS.isCurrentOs() ? System.getProperty("java.io.tmpdir") : "/tmp";
    Path created = Files.createTempDirectory(Path.of(parent).toRealPath(), "t");
    String name = String.valueOf(created.getFileName());
    return Files.move(
        created, created.resolveSibling(name + "0".repeat(NAME_LENGTH - name.length())));
  }
}
