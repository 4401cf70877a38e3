package io.agentsync.testkit;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Passes a class path of any length to {@code java}. */
final class ClassPathOption {

  /** Windows allows 32,767 characters in a command line. This leaves room for the arguments. */
  private static final int MAX_INLINE = 16_000;

  private ClassPathOption() {}

  /** Returns the arguments for {@code java}. A long class path goes into an argument file. */
  static List<String> of(String classPath) throws IOException {
    if (classPath.length() <= MAX_INLINE) {
      return List.of("-cp", classPath);
    }
    Path file = Files.createTempFile("agent-sync-testkit-", ".args");
    file.toFile().deleteOnExit();
    String escaped = classPath.replace("\\", "\\\\").replace("\"", "\\\"");
    Files.writeString(
        file, "-cp \"" + escaped + "\"", Charset.forName(System.getProperty("native.encoding")));
    return List.of("@" + file);
  }
}
