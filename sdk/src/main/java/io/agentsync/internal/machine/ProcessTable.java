package io.agentsync.internal.machine;

import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks whether a process is still running, by reading {@code /proc}. This is how the death of a
 * script or a coding agent is proven, since such an agent holds no session of its own.
 *
 * <p>A process is identified by its ID together with its start time, boot and namespaces, so a
 * reused ID is not mistaken for the original process. On systems other than Linux, nothing is known
 * about any process, and an agent's liveness is judged by its heartbeats.
 */
public final class ProcessTable {

  private static final Path PROC = Path.of("/proc");

  private static final Optional<Space> SPACE = space();

  /** This process and its ancestors at startup. No other process can become an ancestor later. */
  private static final Set<Long> ABOVE = above().collect(Collectors.toSet());

  private ProcessTable() {}

  /**
   * What the kernel reports about a process.
   *
   * @param ended whether it has ended, and only its parent has not asked for its exit code yet
   * @param started when it started, in ticks since the boot
   */
  record Entry(boolean ended, long started) {

    /** Reads {@code /proc/PID/stat}. The name of the program in it may contain anything. */
    static Entry parse(String stat) {
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", 21);
      boolean zombie = fields[0].equals("Z") || fields[0].equals("X");
      // The first thread of a process may end before the others.
      boolean threadsLeft = Long.parseLong(fields[17]) > 1;
      return new Entry(zombie && !threadsLeft, Long.parseLong(fields[19]));
    }
  }

  /** The space in which process IDs and start times can be compared. */
  private record Space(Domain domain, String pidNamespace) {
    String text() {
      return String.join(" ", domain.boot(), domain.timeNamespace().orElse("-"), pidNamespace, "");
    }
  }

  /**
   * Describes a process of this machine, so that others recognize it.
   *
   * @return empty if this system has no means for that
   */
  public static Optional<AgentProcess> describe(long pid) {
    return SPACE.map(
        space ->
            new AgentProcess(
                pid,
                started(pid),
                space.domain(),
                space.pidNamespace(),
                Machine.hostName(),
                false));
  }

  /** Returns a text for {@link #isGone} by which others recognize this process. */
  public static Optional<String> identity() {
    return describe(Machine.pid())
        .filter(self -> self.started() > 0)
        .map(self -> SPACE.orElseThrow().text() + self.pid() + " " + self.started());
  }

  /** Returns whether the process of an {@link #identity} ran on this machine, and has ended. */
  public static boolean isGone(String identity) {
    Space here = SPACE.orElse(null);
    if (here == null) {
      return false;
    }
    Matcher its =
        Pattern.compile(Pattern.quote(here.text()) + "(\\d{1,18}) (\\d{1,18})").matcher(identity);
    return its.matches()
        && life(Long.parseLong(its.group(1)), Long.parseLong(its.group(2))) == ProcessLife.GONE;
  }

  /** Returns whether a process is running. */
  public static ProcessLife life(AgentProcess process) {
    if (process.ended()) {
      return ProcessLife.GONE;
    }
    Space its = new Space(process.domain(), process.pidNamespace());
    return SPACE.filter(its::equals).isEmpty()
        ? ProcessLife.UNKNOWN
        : life(process.pid(), process.started());
  }

  private static ProcessLife life(long pid, long started) {
    try {
      Optional<Entry> entry = entry(pid);
      if (entry.isEmpty() && entry(1).isEmpty()) {
        // This /proc hides the processes of other users.
        return ProcessLife.UNKNOWN;
      }
      boolean runs = entry.filter(it -> !it.ended() && it.started() == started).isPresent();
      return runs ? running(pid) : ProcessLife.GONE;
    } catch (IOException e) {
      // No permission, or it is exiting right now.
      return ProcessLife.UNKNOWN;
    }
  }

  /** Returns whether a process of this machine, given as {@code pid 42 on host}, is stopped. */
  public static boolean isStopped(String process) {
    String[] words = process.split(" ", 4);
    try {
      String stat = stat(Long.parseLong(words[1]));
      return stat.startsWith(") T", stat.lastIndexOf(')')) && words[3].equals(Machine.hostName());
    } catch (IOException ended) {
      return false;
    }
  }

  /** Returns the command and the arguments of a process; none if they cannot be read. */
  public static List<String> arguments(long pid) {
    return texts(pid, "cmdline");
  }

  /** Returns the variables that a process was started with, as {@code NAME=VALUE}. */
  public static List<String> environment(long pid) {
    return texts(pid, "environ");
  }

  private static List<String> texts(long pid, String file) {
    try {
      Path path = PROC.resolve(Long.toString(pid)).resolve(file);
      // Read as UTF-8, a single invalid byte would fail it.
      byte[] bytes =
          Files.readString(path, StandardCharsets.ISO_8859_1).getBytes(StandardCharsets.ISO_8859_1);
      return List.of(new String(bytes, StandardCharsets.UTF_8).split("\0", -1));
    } catch (IOException e) {
      // It belongs to another user, or has ended.
      return List.of();
    }
  }

  private static ProcessLife running(long pid) {
    return ABOVE.contains(pid) && above().anyMatch(each -> each == pid)
        ? ProcessLife.OWN
        : ProcessLife.RUNNING;
  }

  private static Stream<Long> above() {
    return Stream.iterate(
            Optional.of(ProcessHandle.current()),
            Optional::isPresent,
            it -> it.flatMap(ProcessHandle::parent))
        .map(process -> process.orElseThrow().pid());
  }

  private static long started(long pid) {
    try {
      return entry(pid).map(Entry::started).orElse(0L);
    } catch (IOException e) {
      // It is exiting right now.
      return 0;
    }
  }

  private static Optional<Entry> entry(long pid) throws IOException {
    try {
      return Optional.of(Entry.parse(stat(pid)));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /** Waiting processes read this every few seconds, and a stream costs less than a channel. */
  private static String stat(long pid) throws IOException {
    String file = PROC + "/" + pid + "/stat";
    try (FileInputStream in = new FileInputStream(file)) {
      return new String(in.readNBytes(2_048), StandardCharsets.ISO_8859_1);
    } catch (FileNotFoundException anyReason) {
      return Files.readString(Path.of(file), StandardCharsets.ISO_8859_1);
    }
  }

  private static Optional<Space> space() {
    try {
      String self = Files.readSymbolicLink(PROC.resolve("self")).toString();
      if (!self.equals(Long.toString(ProcessHandle.current().pid()))) {
        // This /proc shows the processes of another namespace.
        return Optional.empty();
      }
      String namespace = Files.readSymbolicLink(PROC.resolve("self/ns/pid")).toString();
      Moment now = SystemTime.INSTANCE.now();
      return now.domain().map(domain -> new Space(domain, namespace.replaceAll("\\D", "")));
    } catch (IOException | UnsupportedOperationException e) {
      // Not Linux.
      return Optional.empty();
    }
  }
}
