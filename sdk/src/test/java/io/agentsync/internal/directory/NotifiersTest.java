package io.agentsync.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.directory.SocketNotifier.PeerSockets;
import io.agentsync.internal.engine.NotificationText;
import io.agentsync.internal.machine.WakeUps;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.journal.Notifier;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import io.agentsync.model.Moment;
import io.agentsync.testing.ShortPath;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the notifiers of the directory engine use sockets and file watches. */
@Tag("needs-time")
class NotifiersTest {

  private static final JournalName POINT = Space.of("syncpoints").journal("point");
  private static final Moment BEGAN = new Moment(Instant.EPOCH, Optional.empty(), 0);

  @TempDir(factory = ShortPath.class)
  Path directory;

  @Test
  void w1_theLongestAllowedSocketPathWorks() {
    Sockets.assumeAvailable();
    try (Notifier notifier = listenAt(SocketNotifier.MAX_PATH_BYTES).orElseThrow()) {
      assertThat(directory).isNotEmptyDirectory();
    }
  }

  @Test
  void w1_aSocketPathBeyondTheLimitIsNotTried() {
    assertThat(listenAt(SocketNotifier.MAX_PATH_BYTES + 1)).isEmpty();
  }

  private Optional<Notifier> listenAt(int bytes) {
    int rest = bytes - SocketNotifier.socket(directory, "").toString().length();
    Assumptions.assumeTrue(rest > 0, "the temporary directory has a long path");
    return SocketNotifier.listen(directory, "s".repeat(rest));
  }

  @Test
  void aSocketIsDeletedWithItsNotifier() {
    Sockets.assumeAvailable();
    try (JournalStore store = open(directory);
        Session session = store.openSession(BEGAN)) {
      Path socket = SocketNotifier.socket(new DirectoryLayout(directory).sockets(), session.id());
      Notifier notifier = store.notifier(session);
      assertThat(socket).exists();

      notifier.close();
      assertThat(socket).doesNotExist();
    }
  }

  @Test
  void filesAreWatchedIfThePathIsTooLongForASocket() {
    Path deep = directory.resolve("d".repeat(60)).resolve("e".repeat(60));
    try (JournalStore store = open(deep);
        Session session = store.openSession(BEGAN);
        Notifier notifier = store.notifier(session);
        Journal journal = store.create(POINT)) {
      assertThat(new DirectoryLayout(deep).sockets()).isEmptyDirectory();
      notifier.watch(POINT.space());
      notifier.notifySessions(Set.of(session.id()), POINT);

      assertThat(isNotified(notifier, journal)).isTrue();
    }
  }

  @Test
  void aProcessWithoutDescriptorsWaits_andIsNotifiedWhenItHasSome() throws Exception {
    Process starved = starved(directory);
    PeerSockets peers = new PeerSockets(directory);
    try (BufferedReader out = starved.inputReader(StandardCharsets.UTF_8)) {
      assertThat(out.readLine()).startsWith("starved ");
      peers.send(Set.of("starved"), POINT);
      starved.getOutputStream().write('\n');
      starved.getOutputStream().flush();

      String returned = out.readLine();
      assertThat(returned).startsWith("returned ");
      assertThat(Integer.parseInt(returned.substring(9))).isLessThan(20);
      assertThat(out.readLine()).isEqualTo("notified true");
    } finally {
      peers.close();
      starved.destroyForcibly();
    }
  }

  /** Starts a process that may open only few files. */
  private static Process starved(Path sockets) throws IOException {
    Assumptions.assumeFalse(System.getProperty("os.name").startsWith("Windows"), "no limits here");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command =
        List.of(
            "sh",
            "-c",
            "ulimit -n 200 && exec \"$@\"",
            "sh",
            java,
            "-XX:-MaxFDLimit",
            // A compiler thread may open a cgroup's file, and free its descriptor later.
            "-Xint",
            "-cp",
            System.getProperty("java.class.path"),
            StarvedNotifier.class.getName(),
            sockets.toString());
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }

  @Test
  void anEmptyDirectoryIsWatchedAgainAfterACleanupDeletedIt() {
    Assumptions.assumeTrue(WakeUps.ofPlatform().watchesFiles());
    Space run = new Space("syncpoints", Optional.of("night"));
    try (JournalStore store = open(directory);
        FileWatchNotifier notifier = new FileWatchNotifier(new DirectoryLayout(directory))) {
      notifier.watch(run);
      store.deleteLeftovers(Duration.ZERO);
      // The file system reports the deletion some time later.
      try (Journal journal = store.create(run.journal("p"))) {
        boolean changed = false;
        for (int i = 0; i < 100 && !changed; i++) {
          journal.append(List.of(new byte[] {'x'}));
          changed = !notifier.await(Duration.ofMillis(100)).isEmpty();
        }
        assertThat(changed).isTrue();
      }
    }
  }

  @Test
  void aSpaceThatIsNoLongerWatchedIsNotReported() {
    Assumptions.assumeTrue(WakeUps.ofPlatform().watchesFiles());
    Space run = new Space("syncpoints", Optional.of("finished"));
    try (JournalStore store = open(directory);
        Journal finished = store.create(run.journal("p"));
        Journal journal = store.create(POINT);
        FileWatchNotifier notifier = new FileWatchNotifier(new DirectoryLayout(directory))) {
      notifier.watch(run);
      notifier.watch(POINT.space());
      notifier.unwatch(run);

      finished.append(List.of(new byte[] {'x'}));
      journal.append(List.of(new byte[] {'x'}));

      assertThat(notifier.await(Duration.ofSeconds(30))).containsExactly(POINT);
    }
  }

  @Test
  void anInterruptDoesNotEndTheFileWatcher() throws Exception {
    Assumptions.assumeTrue(WakeUps.ofPlatform().watchesFiles());
    // Beside the group "main", so that the watcher's thread stays in this group.
    ThreadGroup group = new ThreadGroup(Thread.currentThread().getThreadGroup().getParent(), "own");
    FutureTask<FileWatchNotifier> opening =
        new FutureTask<>(() -> new FileWatchNotifier(new DirectoryLayout(directory)));
    try (JournalStore store = open(directory);
        Journal journal = store.create(POINT)) {
      new Thread(group, opening).start();
      try (FileWatchNotifier notifier = opening.get()) {
        notifier.watch(POINT.space());
        group.interrupt();

        journal.append(List.of(new byte[] {'x'}));

        assertThat(notifier.await(Duration.ofSeconds(10))).containsExactly(POINT);
      }
    }
  }

  @Test
  void afterAnOverflowAllJournalsMayHaveChanged() {
    DirectoryLayout layout = new DirectoryLayout(directory);
    try (JournalStore store = open(directory);
        FileWatchNotifier notifier = new FileWatchNotifier(layout)) {
      JournalName another = POINT.space().journal("another");
      store.create(POINT).close();
      store.create(another).close();
      notifier.take(Optional.of(POINT.space()), List.of(new Overflow()));
      assertThat(notifier.await(Duration.ofSeconds(5))).containsExactlyInAnyOrder(POINT, another);

      notifier.take(Optional.empty(), List.of(new Overflow()));
      assertThat(notifier.await(Duration.ofMillis(1))).isEmpty();
    }
  }

  private record Overflow() implements WatchEvent<Object> {
    @Override
    public Kind<Object> kind() {
      return StandardWatchEventKinds.OVERFLOW;
    }

    @Override
    public int count() {
      return 1;
    }

    @Override
    public Object context() {
      return null;
    }
  }

  @Test
  void textMayArriveInAnyParts() {
    byte[] bytes =
        "syncpoints a\nsyncpoints b/c night/2\n\nnonsense\n1 2 3 4\n"
            .getBytes(StandardCharsets.UTF_8);
    for (int cut = 0; cut <= bytes.length; cut++) {
      NotificationText text = new NotificationText();
      Set<JournalName> changed = new HashSet<>();
      text.read(ByteBuffer.wrap(bytes, 0, cut), changed);
      text.read(ByteBuffer.wrap(bytes, cut, bytes.length - cut), changed);

      assertThat(changed)
          .containsExactlyInAnyOrder(
              Space.of("syncpoints").journal("a"),
              new Space("syncpoints", Optional.of("night/2")).journal("b/c"));
    }
  }

  @Test
  void aLineWithoutEndDoesNotFillTheMemory() {
    NotificationText text = new NotificationText();
    Set<JournalName> changed = new HashSet<>();
    for (int i = 0; i < 1000; i++) {
      text.read(ByteBuffer.wrap(new byte[4096]), changed);
    }
    text.read(StandardCharsets.UTF_8.encode("\nsyncpoints point\n"), changed);

    assertThat(changed).containsExactly(POINT);
  }

  private static boolean isNotified(Notifier notifier, Journal journal) {
    long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
    boolean changed = false;
    while (!changed && System.nanoTime() - deadline < 0) {
      journal.append(List.of("news".getBytes(StandardCharsets.UTF_8)));
      changed = notifier.await(Duration.ofMillis(200)).contains(POINT);
    }
    return changed;
  }

  private static JournalStore open(Path root) {
    return new DirectoryEngine().open(root.toString(), Durability.PROCESS);
  }
}
