package io.agentsync.internal.directory;

import io.agentsync.model.Check;
import io.agentsync.model.Durability;
import io.agentsync.model.StoreException;
import io.agentsync.model.text.ShellWord;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** The checks of {@code sync-diag doctor} that concern the directory of a store. */
final class DirectoryCheckup {

  private static final long MEBIBYTE = 1024L * 1024;
  private static final long LITTLE_SPACE = 64 * MEBIBYTE;
  private static final String ANY_SESSION = "0".repeat(13);
  private static final int STICKY = 01000;
  private static final Duration SLOW_SYNC = Duration.ofMillis(200);
  private static final long TIMEOUT_SECONDS = 20;
  private static final String REFUSED = "refused";
  private static final String LOCKED = "locked";

  private final DirectoryLayout layout;
  private final Path root;

  DirectoryCheckup(DirectoryLayout layout) {
    this.layout = layout;
    this.root = layout.root();
  }

  /** One check. An exception means that it could not be made, which is reported as a problem. */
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
                root + " is read-only for you, so nothing was tried out",
                "agents need to write here: mount it writable, or give them the right to write"))
        : List.of(Check.ok("writing", "not tried out: there is no directory yet"));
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
    return Check.problem(name, "failed: " + reason, "repair this, then look again");
  }

  /** Unsuitable file systems are refused before, by {@link FileSystems}. */
  private Check fileSystem(String name) {
    String type = FileSystems.typeOf(root).orElse("");
    return switch (type) {
      case "" ->
          Check.warning(
              name,
              "unknown: no mount lists it, as in a chroot",
              "nothing to do if it is a local disk; others may lose appends and locks");
      case "overlay" ->
          Check.warning(
              name,
              "overlay: the layers of a container image, which other containers do not see",
              "put the store on a volume or a bind mount that all agents have");
      case "tmpfs", "ramfs" ->
          Check.warning(
              name,
              type + ": in memory, gone with the next boot",
              "fine for agents that do not outlive a boot; else use a directory on a disk");
      default -> Check.ok(name, "%s: local, appends and locks can be trusted".formatted(type));
    };
  }

  private Check space(String name) {
    long free = FileSystems.existing(root).toFile().getUsableSpace();
    String found = "%d MiB are free".formatted(free / MEBIBYTE);
    if (free < MEBIBYTE) {
      return Check.problem(
          name, found + ": agents cannot write any more", "make room, or use another disk");
    }
    return free < LITTLE_SPACE
        ? Check.warning(name, found, "make room: sync-diag cleanup, or another disk")
        : Check.ok(name, found);
  }

  private Check settings(String name) {
    return DirectorySettings.read(layout.settings())
        .map(
            durability ->
                Check.ok(
                    name, "format %s, %s".formatted(DirectorySettings.FORMAT, meaning(durability))))
        .orElseGet(
            () -> Check.ok(name, "no store yet: the first agent that takes part makes it one"));
  }

  private static String meaning(Durability durability) {
    return switch (durability) {
      case POWER -> "durability power: agents get an outcome only when it outlives a power cut";
      case PROCESS ->
          "durability process: outcomes outlive every process, but a power cut may take back the"
              + " last ones";
    };
  }

  private Check sockets(String name) {
    int length =
        SocketNotifier.socket(layout.sockets(), ANY_SESSION)
            .toString()
            .getBytes(StandardCharsets.UTF_8)
            .length;
    int max = SocketNotifier.MAX_PATH_BYTES;
    return length > max
        ? Check.warning(
            name,
            "paths of sockets would have %d bytes, and %d are possible: changes are noticed by watching files"
                .formatted(length, max),
            "agents are woken sooner in a directory with a shorter path")
        : Check.ok(name, "paths of sockets have %d bytes, %d are possible".formatted(length, max));
  }

  /** Looks for files that processes left when they were killed. */
  Check leftovers(String name) {
    List<Path> old = new Leftovers(layout).old();
    return old.isEmpty()
        ? Check.ok(name, "no old temporary files")
        : Check.warning(
            name,
            "%d files left by processes that were killed, such as %s"
                .formatted(old.size(), root.relativize(old.get(0))),
            "sync-diag cleanup");
  }

  /** Checks the owner of the store, and whether other users could replace or change it. */
  Check permissions(String name) throws IOException {
    if (!Files.exists(root)) {
      return Check.ok(name, "there is no directory yet; it will be for its owner only");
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
          "belongs to %s, and you are %s: neither can use what the other creates here"
              .formatted(owner, me),
          "run as %s, or use a directory of your own".formatted(owner));
    }
    Optional<Path> open = writableByAll();
    if (open.isPresent()) {
      return Check.problem(
          name,
          "all users may write to " + open.get(),
          "chmod o-w " + ShellWord.of(open.get().toString()));
    }
    Path parent = root.toRealPath().getParent();
    if (parent != null && worldWritable(parent) && !sticky(parent)) {
      return Check.problem(
          name,
          "all users may write to %s, and so could replace the store".formatted(parent),
          "chmod +t " + ShellWord.of(parent.toString()));
    }
    if (!storeOwner.equals(user) && FileOwnership.BY_ROOT) {
      return Check.warning(
          name,
          "belongs to %s, and you are %s: what you create here is given to %s"
              .formatted(owner, me, owner),
          "run as " + owner);
    }
    return Check.ok(
        name,
        "belongs to %s, %s".formatted(owner, PosixFilePermissions.toString(found.permissions())));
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
      Files.move(first, second, StandardCopyOption.ATOMIC_MOVE);
      Files.createLink(first, second);
      long began = System.nanoTime();
      StateFiles.syncFile(second);
      StateFiles.syncDirectory(root);
      Duration sync = Duration.ofNanos(System.nanoTime() - began);
      if (!Files.readString(first).equals("one\ntwo\n")) {
        return Check.problem(
            name, "appended lines are missing", "use a directory on another file system");
      }
      String found =
          "append, rename, link and sync work; a sync takes %d ms".formatted(sync.toMillis());
      return sync.compareTo(SLOW_SYNC) > 0
          ? Check.warning(
              name, found, "each end waits for a sync: a faster disk, or durability process")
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

  /** Locks a file, and lets another process try to lock it too. */
  private Check locks(String name) throws IOException {
    try (TemporaryDirectory directory = new TemporaryDirectory(root);
        FileChannel channel =
            FileChannel.open(
                directory.file("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = channel.lock()) {
      return switch (lock.isValid() ? resultOfOtherProcess(directory) : "") {
        case REFUSED -> Check.ok(name, "another process was refused what this one had locked");
        case LOCKED ->
            Check.problem(
                name,
                "another process could lock what this one had locked",
                "use a local directory, or an engine for several machines");
        default ->
            Check.warning(
                name,
                "not tried out: a second process could not be started, or could not write here",
                "see to it that sync-diag doctor can start Java and write here, then look again");
      };
    }
  }

  private static String resultOfOtherProcess(TemporaryDirectory directory) throws IOException {
    Path result = directory.file("result");
    ProcessBuilder other =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Xshare:auto",
            OtherProcess.class.getName(),
            directory.file("lock").toString(),
            result.toString());
    other.environment().put("CLASSPATH", System.getProperty("java.class.path", ""));
    other
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .redirectError(ProcessBuilder.Redirect.DISCARD);
    Process started = other.start();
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
