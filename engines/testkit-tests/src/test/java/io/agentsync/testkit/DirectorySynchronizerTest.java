package io.agentsync.testkit;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("needs-time")
class DirectorySynchronizerTest implements SynchronizerContract {

  @TempDir Path directory;

  @Override
  public String location() {
    return directory.resolve("store").toString();
  }
}
