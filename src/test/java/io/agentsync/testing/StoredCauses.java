package io.agentsync.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Imitates waits that have ended on a busy machine, with no time to store a cause (SP-21). */
public final class StoredCauses {

  private StoredCauses() {}

  /** Writes a journal without its causes to a file, which may be the journal itself. */
  public static void copyWithout(Path journal, Path target) throws IOException {
    Files.writeString(target, Files.readString(journal).replace("\"cause\"", "\"unknown\""));
  }
}
