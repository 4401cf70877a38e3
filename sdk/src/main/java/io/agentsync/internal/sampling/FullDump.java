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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What only the JVM's list of all threads shows: which virtual threads are working, and their
 * monitors. The list goes through a file, and is not free of risk, so only {@link FullDumps} asks
 * for it. The module {@code jdk.management} is optional, and no other class may refer to it.
 */
final class FullDump {

  /** A frame is written as {@code loader/module/Class.method(File.java:8)}. */
  private static final Pattern FRAME =
      Pattern.compile("(?:.*/)?([^/]+)\\.([^./]+)\\(([^(]*?)(?::(\\d{1,9}))?\\)");

  private static final int NATIVE_LINE = -2;

  /** A monitor that a thread wants, named by its class and its identity hash. */
  record Wanted(String monitor, ThreadRef owner) {}

  private final Set<Long> working = new HashSet<>();
  private final Map<Long, String> wantedMonitors = new HashMap<>();
  private final Map<String, ThreadRef> monitorOwners = new HashMap<>();

  private FullDump() {}

  static FullDump take() throws IOException {
    var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    // Only the owner can enter the directory, whereas the file gets the usual permissions.
    Path directory = Files.createTempDirectory("agent-sync-threads-").toAbsolutePath();
    Path file = directory.resolve("dump.json");
    try {
      directory.toFile().deleteOnExit();
      file.toFile().deleteOnExit();
      jvm.dumpThreads(file.toString(), ThreadDumpFormat.JSON);
      try (InputStream in = Files.newInputStream(file)) {
        return read(in);
      }
    } finally {
      Files.deleteIfExists(file);
      Files.delete(directory);
    }
  }

  static FullDump read(InputStream in) {
    FullDump dump = new FullDump();
    DumpedThread.readAll(in, dump::add);
    return dump;
  }

  /** Returns the IDs of the threads that were {@linkplain StackReader#isBackgroundWork working}. */
  Set<Long> working() {
    return working;
  }

  /** Returns the monitor on which a thread was blocked, if its owner is known. */
  @Nullable Wanted wantedBy(long thread) {
    String monitor = wantedMonitors.get(thread);
    ThreadRef owner = monitor == null ? null : monitorOwners.get(monitor);
    return monitor == null || owner == null ? null : new Wanted(monitor, owner);
  }

  private void add(DumpedThread dumped) {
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
    List<StackTraceElement> stack = parse(dumped.frames());
    if (!stack.isEmpty()
        && StackReader.isBackgroundWork(
            new ThreadDump(thread.name(), Thread.State.valueOf(dumped.state()), stack))) {
      working.add(thread.id());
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
