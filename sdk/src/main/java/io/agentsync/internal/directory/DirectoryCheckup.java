package io.agentsync.internal.directory;

import io.agentsync.internal.machine.FileSemantics;
import io.agentsync.internal.machine.SecondJvm;
import io.agentsync.internal.machine.Volumes;
import io.agentsync.internal.machine.WakeUps;
import io.agentsync.model.Check;
import io.agentsync.model.Durability;
import io.agentsync.model.Durations;
import io.agentsync.model.StoreException;
import io.agentsync.model.text.ShellWord;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The checks of {@code sync-diag doctor} that concern the directory of a store. */
final class DirectoryCheckup {

  private static final long MEBIBYTE = 1024L * 1024;
  private static final long LITTLE_SPACE = 64 * MEBIBYTE;
  private static final String ANY_SESSION = "0".repeat(13);
  private static final int STICKY = 01000;
  private static final Duration SLOW_SYNC = Duration.ofMillis(200);
  private static final long TIMEOUT_SECONDS = 20;
  private static final int MOST_NAMED = 50;
  private static final String REFUSED = "refused";
  private static final String LOCKED = "locked";

  private final DirectoryLayout layout;
  private final OwnFiles own;
  private final Path root;

  DirectoryCheckup(DirectoryLayout layout, OwnFiles own) {
    this.own = own;
    this.layout = layout;
    this.root = layout.root();
  }

  /**
   * One check. An exception means that the check could not be run, which is reported as a problem.
   */
  private interface Checker {
    Check check(String name) throws IOException;
  }

  List<Check> run() {
    List<Check> found = new ArrayList<>();
    found.add(run("file-system", this::fileSystem));
    found.add(run("permissions", this::permissions));
    found.add(run("space", this::space));
    found.add(run("settings", this::settings));
    found.add(run("bells", this::sockets));
    found.addAll(trials());
    found.add(run("leftovers", this::leftovers));
    otherFiles("other-files").ifPresent(found::add);
    return found;
  }

  private List<Check> trials() {
    if (Files.isDirectory(root) && Files.isWritable(root)) {
      return List.of(run("writing", this::writing), run("locks", this::locks));
    }
    return Files.exists(root)
        ? List.of(
            Check.problem(
                "writing",
                root + " is read-only for you, so writing was not tested",
                "mount the directory read-write, or give the agents write permission"))
        : List.of(Check.ok("writing", "not tested: the directory does not exist yet"));
  }

  private static Check run(String name, Checker checker) {
    try {
      return checker.check(name);
    } catch (IOException e) {
      return failed(name, FileErrors.reason(e));
    } catch (StoreException e) {
      return failed(name, e.place() + " " + e.reason());
    }
  }

  private static Check failed(String name, String reason) {
    return Check.problem(
        name, "the check failed: " + reason, "fix the error and run the check again");
  }

  /** {@link FileSystems} has already rejected unsuitable file systems. */
  private Check fileSystem(String name) {
    return fileSystem(name, FileSystems.typeOf(root).orElse(""), Volumes.ofPlatform());
  }

  static Check fileSystem(String name, String type, Volumes volumes) {
    if (volumes.isUnsafe(type)) {
      return Check.warning(
          name,
          type + ": has no hard links, and a crash can damage the store",
          "use a directory on the system's own disk");
    }
    return switch (type) {
      case "" ->
          Check.warning(
              name,
              "unknown: the directory is not in the mount table, which is common in a chroot",
              "make sure that it is on a local disk; other file systems may lose appends and locks");
      case "overlay" ->
          Check.warning(
              name,
              "overlay: this container's own file system, which other containers cannot see",
              "put the store on a volume or a bind mount that all agents share");
      case "tmpfs", "ramfs" ->
          Check.warning(
              name,
              type + ": in memory, so the store is lost at the next reboot",
              "use a directory on a disk if the store has to survive a reboot");
      default ->
          Check.ok(name, "%s: a local file system with reliable appends and locks".formatted(type));
    };
  }

  /** Says that the disk is full, unless it has room or does not tell its size. */
  Optional<String> fullDisk() {
    Path disk = FileSystems.existing(root);
    return FileSystems.isFull(disk)
        ? Optional.of(
            "the disk is full, with %d KiB free. Free some space, so that agents can write"
                .formatted(disk.toFile().getUsableSpace() / 1024))
        : Optional.empty();
  }

  private Check space(String name) {
    long free = FileSystems.existing(root).toFile().getUsableSpace();
    String found = "%d MiB free".formatted(free / MEBIBYTE);
    if (fullDisk().isPresent()) {
      return Check.problem(
          name, found + ": agents can no longer write", "free some space, or use another disk");
    }
    return free < LITTLE_SPACE
        ? Check.warning(name, found, "use another disk, or free some space with sync-diag cleanup")
        : Check.ok(name, found);
  }

  private Check settings(String name) {
    boolean syncsDirectories = FileSemantics.ofPlatform().syncsDirectories();
    return DirectorySettings.read(layout.settings())
        .map(durability -> settings(name, durability, syncsDirectories))
        .orElseGet(() -> Check.ok(name, "no store yet: the first agent will create it"));
  }

  static Check settings(String name, Durability durability, boolean syncsDirectories) {
    String format = "format " + DirectorySettings.FORMAT + ", ";
    return durability == Durability.POWER && !syncsDirectories
        ? Check.warning(
            name,
            format
                + "durability power: outcomes are flushed to disk, but this system cannot sync"
                + " directories, so a power failure may lose a file that was just created or renamed",
            "use PostgreSQL if every outcome has to survive a power failure")
        : Check.ok(name, format + meaning(durability));
  }

  private static String meaning(Durability durability) {
    return switch (durability) {
      case POWER -> "durability power: outcomes survive a power failure";
      case PROCESS ->
          "durability process: outcomes survive a process crash, but the latest may be lost in a"
              + " power failure";
    };
  }

  private Check sockets(String name) {
    int length =
        SocketNotifier.socket(layout.sockets(), ANY_SESSION)
            .toString()
            .getBytes(StandardCharsets.UTF_8)
            .length;
    return sockets(name, length, hasSockets(), WakeUps.ofPlatform());
  }

  private static boolean hasSockets() {
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      return channel.isOpen();
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  static Check sockets(String name, int length, boolean available, WakeUps wakeUps) {
    String fallback =
        wakeUps.watchesFiles()
            ? "watch files for changes"
            : "poll for changes every %d ms".formatted(PollingNotifier.INTERVAL.toMillis());
    if (!available && !wakeUps.watchesFiles()) {
      return Check.warning(
          name,
          "Unix domain sockets are not available, so agents %s instead".formatted(fallback),
          "if agents have to wake up sooner, use a system that allows these sockets, or PostgreSQL");
    }
    int max = wakeUps.maxSocketPathBytes();
    return length > max
        ? Check.warning(
            name,
            "socket paths would be %d bytes long (limit %d), so agents %s instead"
                .formatted(length, max, fallback),
            "move the store to a shorter path, so that agents wake up sooner")
        : Check.ok(name, "socket paths are %d bytes long (limit %d)".formatted(length, max));
  }

  /** Checks for files that killed processes have left behind. */
  Check leftovers(String name) {
    // Refuses a link in its place, which only a cleanup would notice otherwise.
    layout.locks();
    List<Path> old = new Leftovers(layout, own).old();
    return old.isEmpty()
        ? Check.ok(name, "no old temporary files")
        : Check.warning(
            name,
            old.size() == 1
                ? "1 file left behind by a killed process: " + root.relativize(old.get(0))
                : "%d files left behind by killed processes, such as %s"
                    .formatted(old.size(), root.relativize(old.get(0))),
            "sync-diag cleanup");
  }

  /** Names the files that agent-sync did not write; empty if there are none. */
  private Optional<Check> otherFiles(String name) {
    List<Path> others;
    try {
      others = new ForeignFiles(layout, own).all();
    } catch (StoreException e) {
      return Optional.of(failed(name, e.place() + " " + e.reason()));
    }
    if (others.isEmpty()) {
      return Optional.empty();
    }
    // Those among the store's own files first: the top of a project directory holds no surprise.
    String names =
        others.stream()
            .sorted(Comparator.comparing(it -> root.equals(it.getParent())))
            .limit(MOST_NAMED)
            .map(it -> root.relativize(it).toString())
            .collect(Collectors.joining(", "));
    String more =
        others.size() > MOST_NAMED ? ", and %d more".formatted(others.size() - MOST_NAMED) : "";
    String found = "not written by agent-sync, and left alone: " + names + more;
    return Optional.of(
        others.stream().allMatch(it -> root.equals(it.getParent()))
            ? Check.ok(name, found)
            : Check.warning(
                name,
                found,
                "move them out of the store, or give the store a directory of its own"));
  }

  /** Checks the owner of the store, and whether other users could replace or change it. */
  Check permissions(String name) throws IOException {
    if (!FileSemantics.ofPlatform().posixOwners()) {
      return Check.warning(
          name,
          "not tested: this system has no file modes, and owners and access control lists are not checked",
          "keep the store in your user profile, or make sure that other users cannot write to it");
    }
    if (!Files.exists(root)) {
      return Check.ok(name, "the directory does not exist yet; only its owner will have access");
    }
    PosixFileAttributes found = attributes(root);
    UserPrincipal user = FileOwnership.me();
    UserPrincipal storeOwner = FileOwnership.ownerOf(root);
    String owner = storeOwner.getName();
    String me = user.getName();
    boolean sharedByGroup = Files.isWritable(root.resolve("settings/store.properties"));
    if (!storeOwner.equals(user) && !FileOwnership.BY_ROOT && !sharedByGroup) {
      return Check.problem(
          name,
          "owned by %s, but you are %s: neither user can access the files that the other creates"
              .formatted(owner, me),
          "run as %s, or use a directory of your own".formatted(owner));
    }
    Optional<Path> open = writableByAll();
    if (open.isPresent()) {
      return Check.problem(
          name,
          "any user can write to " + open.get(),
          "chmod o-w " + ShellWord.of(open.get().toString()));
    }
    Path parent = root.toRealPath().getParent();
    if (parent != null && worldWritable(parent) && !sticky(parent)) {
      return Check.problem(
          name,
          "any user can write to %s and could replace the store".formatted(parent),
          "chmod +t " + ShellWord.of(parent.toString()));
    }
    if (!storeOwner.equals(user) && FileOwnership.BY_ROOT) {
      return Check.warning(
          name,
          "owned by %s, but you are %s: files that you create here will be owned by %s"
              .formatted(owner, me, owner),
          "run as " + owner);
    }
    return Check.ok(
        name,
        "owned by %s, %s".formatted(owner, PosixFilePermissions.toString(found.permissions())));
  }

  private Optional<Path> writableByAll() throws IOException {
    if (worldWritable(root)) {
      return Optional.of(root);
    }
    for (Path directory : StateFiles.directories(root)) {
      if (worldWritable(directory)) {
        return Optional.of(directory);
      }
    }
    return Optional.empty();
  }

  private static boolean worldWritable(Path path) throws IOException {
    return attributes(path).permissions().contains(PosixFilePermission.OTHERS_WRITE);
  }

  private static boolean sticky(Path path) throws IOException {
    return ((Integer) Files.getAttribute(path, "unix:mode") & STICKY) != 0;
  }

  private static PosixFileAttributes attributes(Path path) throws IOException {
    return Files.readAttributes(path, PosixFileAttributes.class);
  }

  /** Appends, renames, links and syncs a file. */
  private Check writing(String name) throws IOException {
    try (TemporaryDirectory directory = new TemporaryDirectory(root)) {
      Path first = directory.file("first");
      Path second = directory.file("second");
      append(first, "one\n");
      append(first, "two\n");
      StateFiles.move(first, second);
      Files.createLink(first, second);
      long began = System.nanoTime();
      StateFiles.syncFile(second);
      StateFiles.syncDirectory(root);
      Duration sync = Duration.ofNanos(System.nanoTime() - began);
      if (!Files.readString(first).equals("one\ntwo\n")) {
        return Check.problem(
            name,
            "lines that were appended to a test file are missing",
            "use a directory on another file system");
      }
      String found =
          "append, rename, link and fsync work; fsync takes "
              + Durations.format(Duration.ofMillis(Math.max(1, sync.toMillis())));
      return sync.compareTo(SLOW_SYNC) > 0
          ? Check.warning(
              name,
              found,
              "every outcome waits for an fsync: use a faster disk, or a store with durability process")
          : Check.ok(name, found);
    }
  }

  private static void append(Path file, String text) throws IOException {
    Files.write(
        file,
        text.getBytes(StandardCharsets.UTF_8),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  /** Locks a file and has a second process try to lock it too. */
  private Check locks(String name) throws IOException {
    try (TemporaryDirectory directory = new TemporaryDirectory(root);
        FileChannel channel =
            FileChannel.open(
                directory.file("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = channel.lock()) {
      return switch (lock.isValid() ? resultOfOtherProcess(directory) : "") {
        case REFUSED -> Check.ok(name, "file locks work between processes");
        case LOCKED ->
            Check.problem(
                name,
                "file locks do not work: a second process acquired a lock that was already held",
                "use a local directory, or PostgreSQL or ZooKeeper for several machines");
        default ->
            Check.warning(
                name,
                "not tested: a second process could not be started, or could not write to the store",
                "make sure that you can start Java and write to the store, then run the check again");
      };
    }
  }

  private static String resultOfOtherProcess(TemporaryDirectory directory) throws IOException {
    Path result = directory.file("result");
    Process started =
        SecondJvm.of(
                List.of("-XX:TieredStopAtLevel=1", "-Xshare:auto"),
                OtherProcess.class,
                directory.file("lock").toString(),
                result.toString())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      boolean ended = started.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      return ended && Files.exists(result) ? Files.readString(result) : "";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "";
    } finally {
      started.destroyForcibly();
    }
  }

  /** The program of the other process. */
  static final class OtherProcess {

    private OtherProcess() {}

    /** Tries to lock the file named first, and writes the result to the one named second. */
    public static void main(String[] args) throws IOException {
      try (FileChannel channel = FileChannel.open(Path.of(args[0]), StandardOpenOption.WRITE);
          FileLock lock = channel.tryLock()) {
        Files.writeString(Path.of(args[1]), lock == null ? REFUSED : LOCKED);
      }
    }
  }

  /** A directory within the store, deleted when it is closed. */
  private static final class TemporaryDirectory implements AutoCloseable {

    private final Path directory;

    TemporaryDirectory(Path root) throws IOException {
      directory = root.resolve("trial-" + UUID.randomUUID() + StateFiles.TEMPORARY);
      Files.createDirectory(directory);
      // If this process is killed, the cleanup by the owner of the store has to delete it.
      FileOwnership.inherit(directory);
    }

    Path file(String name) {
      return directory.resolve(name);
    }

    @Override
    public void close() throws IOException {
      for (Path file : StateFiles.list(directory)) {
        Files.deleteIfExists(file);
      }
      Files.deleteIfExists(directory);
    }
  }
}
