package io.agentsync.testkit;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@Tag("needs-time")
@Tag("needs-idle-machine")
class DirectoryTortureTest implements TortureContract {

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @Override
  public String location() {
    return directory.resolve("store").toString();
  }
}
