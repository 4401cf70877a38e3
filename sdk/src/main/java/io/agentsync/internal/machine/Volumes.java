package io.agentsync.internal.machine;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** What the platform knows about the volume of a directory, beyond the type of its file system. */
public interface Volumes {

  /** Returns the volumes of this platform. */
  static Volumes ofPlatform() {
    return switch (OperatingSystem.CURRENT) {
      case LINUX -> type -> false;
      case MACOS, OTHER -> Volumes::isFat;
      case WINDOWS -> new WindowsVolumes();
    };
  }

  /** Returns whether a lowercase type is FAT or exFAT, which have no hard links and no journal. */
  static boolean isFat(String type) {
    return Set.of("exfat", "msdos", "msdosfs", "vfat", "fat", "fat32").contains(type);
  }

  /** Returns whether users have to be warned of a lowercase type of local file system. */
  boolean isUnsafe(String type);

  /**
   * Returns the network share that holds a directory, which need not exist. Always empty where a
   * share has a file system type of its own.
   */
  default Optional<String> share(Path directory) {
    return Optional.empty();
  }
}
