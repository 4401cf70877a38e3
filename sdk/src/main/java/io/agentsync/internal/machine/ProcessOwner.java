package io.agentsync.internal.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;

/** The user who owns the files that this process creates. */
public final class ProcessOwner {

  private ProcessOwner() {}

  /** Returns whether the user is root, who can give files away. */
  public static boolean isRoot() {
    if (OperatingSystem.CURRENT == OperatingSystem.LINUX) {
      try {
        return Files.getAttribute(self(), "unix:uid").equals(0);
      } catch (IOException e) {
        // The process file system is not mounted.
      }
    }
    return FileSemantics.ofPlatform().posixOwners()
        && "root".equals(System.getProperty("user.name"));
  }

  /** Returns the user. In a container, it may have a number, but no name. */
  public static UserPrincipal principal() throws IOException {
    if (OperatingSystem.CURRENT == OperatingSystem.LINUX && Files.exists(self())) {
      return Files.getOwner(self());
    }
    Path mine = Files.createTempFile("agent-sync", null);
    try {
      return Files.getOwner(mine);
    } finally {
      Files.delete(mine);
    }
  }

  private static Path self() {
    return Path.of("/proc/self");
  }
}
