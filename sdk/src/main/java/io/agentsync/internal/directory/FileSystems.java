package io.agentsync.internal.directory;

import io.agentsync.internal.machine.Volumes;
import io.agentsync.model.StoreException;
import io.agentsync.model.text.Passwords;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Refuses file systems on which appends and locks do not work between processes. */
final class FileSystems {

  static final Set<String> REFUSED =
      Set.of(
          "nfs",
          "nfs4",
          "cifs",
          "smb3",
          "smbfs",
          "9p",
          "drvfs",
          "virtiofs",
          "lustre",
          "afs",
          "ceph",
          "glusterfs",
          "beegfs",
          "gpfs",
          "vboxsf",
          "vmhgfs",
          "prl_fs",
          "fakeowner",
          "fuse");

  /** The names that macOS uses for other network file systems, and for FUSE. */
  static final Set<String> REFUSED_ON_MACOS = Set.of("afpfs", "webdav", "macfuse", "osxfuse");

  private static final String WAY_OUT =
      " Use a local directory. For several machines, use postgresql://host/database or zookeeper://host:2181/name.";

  private FileSystems() {}

  static void refuseUnsuitable(Path root) {
    refuseUnsuitable(root, Volumes.ofPlatform());
  }

  static void refuseUnsuitable(Path root, Volumes volumes) {
    Optional<String> share = volumes.share(root);
    if (share.isPresent()) {
      throw new StoreException(
          root.toString(),
          "is on the network share %s, where appends and locks are not reliable between processes."
                  .formatted(share.get())
              + WAY_OUT,
          null);
    }
    String type = typeOf(root).orElse("");
    check(root, type);
    if (volumes.isUnsafe(type)) {
      LoggerFactory.getLogger(FileSystems.class)
          .warn(
              "The store {} is on a file system of type {}, which has no hard links and can be damaged"
                  + " by a crash. Use a directory on the system's own disk.",
              Passwords.mask(root.toString()),
              type);
    }
  }

  /**
   * Returns the type of a directory's file system; empty where no mount lists it, as in a chroot.
   */
  static Optional<String> typeOf(Path root) {
    try {
      return Optional.of(Files.getFileStore(existing(root)).type().toLowerCase(Locale.ROOT));
    } catch (IOException e) {
      LoggerFactory.getLogger(FileSystems.class)
          .debug("The file system type of {} cannot be determined.", root, e);
      return Optional.empty();
    }
  }

  /** Returns a directory or, if it does not exist yet, its nearest existing ancestor. */
  static Path existing(Path root) {
    Path existing = root;
    while (existing.getParent() != null && !Files.exists(existing)) {
      existing = existing.getParent();
    }
    return existing;
  }

  /** Returns whether the disk that holds an existing file is full. */
  static boolean isFull(Path existing) {
    File disk = existing.toFile();
    // Some file systems refuse writes before they have run out, and a tiny disk is never roomy.
    return disk.getUsableSpace() < Math.min(1024 * 1024, disk.getTotalSpace() / 100);
  }

  static void check(Path root, String type) {
    if (REFUSED.contains(type)
        || REFUSED_ON_MACOS.contains(type)
        || Stream.of("fuse.", "macfuse_", "osxfuse_").anyMatch(type::startsWith)) {
      throw new StoreException(
          root.toString(),
          "is on a file system of type %s, where appends and locks are not reliable between"
                  .formatted(type)
              + " processes."
              + WAY_OUT,
          null);
    }
    if (type.equals("overlay")) {
      LoggerFactory.getLogger(FileSystems.class)
          .warn(
              "The store {} is on this container's own file system, where other containers cannot see it."
                  + " Use a volume or a bind mount.",
              Passwords.mask(root.toString()));
    }
  }
}
