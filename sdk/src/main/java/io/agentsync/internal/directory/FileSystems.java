package io.agentsync.internal.directory;

import io.agentsync.model.StoreException;
import io.agentsync.model.text.Passwords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refuses file systems on which appends and locks do not work between processes. */
final class FileSystems {

  private static final Logger LOG = LoggerFactory.getLogger(FileSystems.class);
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

  private FileSystems() {}

  static void refuseUnsuitable(Path root) {
    check(root, typeOf(root).orElse(""));
  }

  /**
   * Returns the type of a directory's file system; empty where no mount lists it, as in a chroot.
   */
  static Optional<String> typeOf(Path root) {
    try {
      return Optional.of(Files.getFileStore(existing(root)).type().toLowerCase(Locale.ROOT));
    } catch (IOException e) {
      LOG.debug("The file system type of {} cannot be determined.", root, e);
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

  static void check(Path root, String type) {
    if (REFUSED.contains(type) || type.startsWith("fuse.")) {
      throw new StoreException(
          root.toString(),
          "is on a file system of type %s, where appends and locks are not reliable between"
                  .formatted(type)
              + " processes. Use a local directory. For several machines, use postgresql://host/database or zookeeper://host:2181/name.",
          null);
    }
    if (type.equals("overlay")) {
      LOG.warn(
          "The store {} is on this container's own file system, where other containers cannot see it."
              + " Use a volume or a bind mount.",
          Passwords.mask(root.toString()));
    }
  }
}
