package io.agentsync.internal.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The pipe on the standard input of this process, if nobody here is going to read it. Its writer
 * dies of SIGPIPE when the last reader has gone, which fails a pipeline under {@code pipefail}.
 *
 * <p>This process cannot just read the pipe, because the data may belong to a {@code while read}
 * loop, and may never end. So it leaves a script behind, which discards the data only when no other
 * process can read it any more.
 */
public final class InputPipe {

  /** Ends a writer such as {@code tail -f}, whose pipeline would otherwise never finish. */
  public static final int SECONDS = 10;

  /**
   * Takes the pipe's inode and its readers, and waits for those to end. They may have passed the
   * pipe on, so it then checks that it is the only reader. The limit on bytes ends {@code yes}.
   */
  public static final String DISCARD =
      """
      inode=$1 ticks=0
      shift
      for pid; do
        while grep -q '^State:.[^Z]' "/proc/$pid/status" </dev/null; do
          [ $((ticks += 1)) -le $((%1$d * 5)) ] || exit
          sleep 0.2 </dev/null
        done
      done
      readers=$(exec find /proc/[0-9]*/fd -lname "pipe:?$inode]" -perm -400 </dev/null)
      [ "$readers" = "/proc/$$/fd/0" ] && exec timeout %1$d head -c 1073741824
      """
          .formatted(SECONDS);

  private static final String PREFIX = "pipe:[";
  private static final int TYPE_BITS = 0170000;
  private static final int FIFO = 0010000;

  private final String name = ProcFiles.SYSTEM.link("self/fd/0");
  private final List<Long> readers = new ArrayList<>();
  private final List<Long> writers = new ArrayList<>();

  /** This process and its ancestors, up to the first one that does not read the pipe. */
  private final List<Long> family = new ArrayList<>();

  private final boolean readersAreKnown;

  private InputPipe() {
    // Any process can open a named pipe later.
    boolean anonymous = OperatingSystem.CURRENT == OperatingSystem.LINUX && name.startsWith(PREFIX);
    if (anonymous) {
      ProcFiles.SYSTEM.numbers("").forEach(this::noteEnds);
    }
    readersAreKnown = anonymous && findCreator();
  }

  /** Returns nothing if standard input is not a pipe. */
  public static Optional<InputPipe> ofThisProcess() {
    try {
      int mode = (Integer) Files.getAttribute(Path.of("/dev/stdin"), "unix:mode");
      return (mode & TYPE_BITS) == FIFO ? Optional.of(new InputPipe()) : Optional.empty();
    } catch (IOException | UnsupportedOperationException e) {
      return Optional.empty();
    }
  }

  /** Returns the arguments of {@link #DISCARD}, or nothing if a reader may be hidden. */
  public Optional<List<String>> discardArguments() {
    if (!readersAreKnown) {
      return Optional.empty();
    }
    List<String> arguments = new ArrayList<>();
    arguments.add(name.substring(PREFIX.length(), name.length() - 1));
    readers.forEach(pid -> arguments.add(pid.toString()));
    return Optional.of(arguments);
  }

  /** Returns whether another command of a pipeline may still be writing. */
  public boolean mayHaveWriter() {
    return !readersAreKnown || !family.containsAll(writers);
  }

  private void noteEnds(long pid) {
    for (long number : ProcFiles.SYSTEM.numbers(pid + "/fd")) {
      if (ProcFiles.SYSTEM.link(pid + "/fd/" + number).equals(name)) {
        String info = ProcFiles.SYSTEM.text(pid + "/fdinfo/" + number);
        (DescriptorFlags.in(info).isWriteOnly() ? writers : readers).add(pid);
      }
    }
  }

  /**
   * Returns whether the ancestor that has set up the pipeline is visible. Otherwise, a loop may be
   * reading the pipe as another user, as with {@code sudo}, or outside a sandbox.
   */
  private boolean findCreator() {
    long pid = Machine.pid();
    while (readers.contains(pid)) {
      family.add(pid);
      pid = ProcFiles.field(ProcFiles.SYSTEM.text(pid + "/status"), "PPid");
    }
    family.add(pid);
    return family.size() > 1 && !ProcFiles.SYSTEM.link(pid + "/cwd").isEmpty();
  }
}
