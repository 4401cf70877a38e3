package io.agentsync.internal.sampling;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.HotSpotDiagnosticMXBean.ThreadDumpFormat;
import io.agentsync.internal.codec.DumpedThread;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The JVM's only list of all threads, which also shows the monitors of virtual threads. It goes
 * through a file, costs about 50 microseconds and 1 KB for each thread, and needs a {@link
 * CarrierHold} meanwhile. So only {@link FullDumps} takes one. The module {@code jdk.management} is
 * optional, and only this class and the hold may refer to it.
 */
final class FullDump {

  /** A frame is written as {@code loader/module/Class.method(File.java:8)}. */
  private static final Pattern FRAME =
      Pattern.compile("(?:.*/)?([^/]+)\\.([^./]+)\\(([^(]*?)(?::(\\d{1,9}))?\\)");

  private static final int NATIVE_LINE = -2;

  /** The file has a few times the size that its threads take in the heap. */
  private static final int DISK_PER_HEAP = 4;

  private final Set<Long> wanted;
  private final Map<Long, ThreadDump> stacks = new HashMap<>();
  private final Map<Long, String> wantedMonitors = new HashMap<>();
  private final Map<String, ThreadRef> monitorOwners = new HashMap<>();
  private int threads;

  private FullDump(Set<Long> wanted) {
    this.wanted = wanted;
  }

  /**
   * Dumps all threads, and keeps the stacks of those with the given IDs. Returns nothing if a
   * virtual thread is running.
   */
  static Optional<FullDump> take(Set<Long> wanted) throws IOException {
    var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    if (!CarrierHold.areCarriersIdle()) {
      return Optional.empty();
    }
    // Only the owner can enter the directory, whereas the file gets the usual permissions.
    Path directory = Files.createTempDirectory("agent-sync-threads-").toAbsolutePath();
    Path file = directory.resolve("dump.json");
    try {
      try (CarrierHold hold = new CarrierHold()) {
        if (!hold.occupyAll()) {
          return Optional.empty();
        }
        jvm.dumpThreads(file.toString(), ThreadDumpFormat.JSON);
      }
      try (InputStream in = Files.newInputStream(file)) {
        return Optional.of(read(in, wanted));
      }
    } finally {
      Files.deleteIfExists(file);
      Files.delete(directory);
    }
  }

  static FullDump read(InputStream in, Set<Long> wanted) {
    FullDump dump = new FullDump(wanted);
    DumpedThread.readAll(in, dump::add);
    return dump;
  }

  /** Returns whether the disk has room for the largest dump that the heap allows. */
  static boolean fitsOnDisk() throws IOException {
    long heap = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    return Files.getFileStore(temporary).getUsableSpace() / DISK_PER_HEAP > heap;
  }

  /** Returns how many threads the JVM had. */
  int threads() {
    return threads;
  }

  /** Returns the threads that were asked for, without those that were not running. */
  Map<Long, ThreadDump> stacks() {
    return stacks;
  }

  /** Returns the owner of the monitor on which a thread was blocked. */
  @Nullable ThreadRef blockerOf(long thread) {
    String monitor = wantedMonitors.get(thread);
    return monitor == null ? null : monitorOwners.get(monitor);
  }

  private void add(DumpedThread dumped) {
    threads++;
    ThreadRef thread = ThreadRef.of(dumped.id(), dumped.name());
    if (!dumped.blockedOn().isEmpty()) {
      wantedMonitors.put(thread.id(), dumped.blockedOn());
    }
    for (String monitor : dumped.monitors()) {
      // A thread in Object.wait still lists the monitor that it has released.
      if (!monitor.equals(dumped.blockedOn()) && !monitor.equals(dumped.waitingOn())) {
        monitorOwners.put(monitor, thread);
      }
    }
    if (wanted.contains(thread.id())) {
      Thread.State state = Thread.State.valueOf(dumped.state());
      stacks.put(thread.id(), new ThreadDump(thread.name(), state, parse(dumped.frames())));
    }
  }

  private static List<StackTraceElement> parse(List<String> frames) {
    List<StackTraceElement> stack = new ArrayList<>();
    for (String frame : frames) {
      Matcher parts = FRAME.matcher(frame);
      if (parts.matches()) {
        String source = parts.group(3);
        int line = parts.group(4) == null ? -1 : Integer.parseInt(parts.group(4));
        stack.add(
            new StackTraceElement(
                parts.group(1),
                parts.group(2),
                source,
                source.equals("Native Method") ? NATIVE_LINE : line));
      }
    }
    return stack;
  }
}
