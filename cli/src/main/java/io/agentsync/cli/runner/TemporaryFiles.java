package io.agentsync.cli.runner;

import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Creates temporary files and directories that only this user can read. */
public final class TemporaryFiles {

  private interface Creation {
    Path in(Path folder) throws IOException;
  }

  static final String FOR_PIPES = "agent-sync-exec-";

  private TemporaryFiles() {}

  static Path forResult(Invocation call, String suffix) throws IOException {
    return create(call, folder -> Files.createTempFile(folder, "agent-sync-result-", suffix));
  }

  public static Path forInput(Invocation call) throws IOException {
    return create(call, folder -> Files.createTempFile(folder, "agent-sync-input-", ""));
  }

  static Path directory(Invocation call) throws IOException {
    return directory(call, FOR_PIPES);
  }

  static Path directory(Invocation call, String prefix) throws IOException {
    return create(call, folder -> Files.createTempDirectory(folder, prefix));
  }

  static String folder(Invocation call) {
    return call.variable("TMPDIR")
        .filter(it -> !it.isEmpty())
        .orElse(System.getProperty("java.io.tmpdir"));
  }

  private static Path create(Invocation call, Creation creation) throws IOException {
    String folder = folder(call);
    try {
      return creation.in(call.directory().resolve(folder).toAbsolutePath());
    } catch (IOException e) {
      throw new IOException(
          "cannot create a file in %s: %s; set TMPDIR to a writable directory"
              .formatted(folder, OutputFile.reason(e)),
          e);
    }
  }
}
