package io.agentsync.internal.machine;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** What the system knows about this process, but Java does not report. */
public final class OwnProcess {

  /** The exit code of a process that was ended by SIGINT. */
  private static final int INTERRUPTED = 130;

  private final OperatingSystem system;

  private OwnProcess(OperatingSystem system) {
    this.system = system;
  }

  /** Returns this process, as the current platform shows it. */
  public static OwnProcess ofPlatform() {
    return new OwnProcess(OperatingSystem.CURRENT);
  }

  /**
   * Returns a test for the files on which this process holds a POSIX lock now, as far as the system
   * shows them. Closing any descriptor of such a file would release the lock.
   */
  public Predicate<Path> lockedFiles() {
    Set<String> inodes =
        system == OperatingSystem.LINUX
            ? new LockHolders(ProcFiles.SYSTEM).inodesLockedBy(ProcessHandle.current().pid())
            : Set.of();
    return file -> {
      try {
        return !inodes.isEmpty()
            && file.getFileSystem().equals(FileSystems.getDefault())
            && inodes.contains(Long.toUnsignedString((long) Files.getAttribute(file, "unix:ino")));
      } catch (IOException gone) {
        return false;
      }
    };
  }

  /** Returns the words of the command line, byte for byte, or none if they are not available. */
  public List<byte[]> commandLine() {
    List<byte[]> words = new ArrayList<>();
    if (system != OperatingSystem.LINUX) {
      return words;
    }
    try {
      byte[] line = Files.readAllBytes(Path.of("/proc/self/cmdline"));
      int start = 0;
      for (int i = 0; i < line.length; i++) {
        if (line[i] == 0) {
          words.add(Arrays.copyOfRange(line, start, i));
          start = i + 1;
        }
      }
    } catch (IOException e) {
      // /proc is not mounted.
    }
    return words;
  }

  /**
   * Returns the path behind a file descriptor, even if it has been deleted, or a name such as
   * {@code pipe:[42]}. Returns an empty string if the system does not show it.
   */
  public String fileOf(int descriptor) {
    if (system != OperatingSystem.LINUX) {
      return "";
    }
    return ProcFiles.SYSTEM.link("self/fd/" + descriptor).replaceFirst(" \\(deleted\\)$", "");
  }

  /**
   * Returns whether Ctrl-C at the terminal reaches this process and its children. Returns false if
   * that cannot be determined.
   */
  public boolean isInForeground() {
    return switch (system) {
      case LINUX -> isInForegroundByProc();
      case MACOS, OTHER -> isInForegroundByPs();
      // Ctrl-C goes to every process that is attached to the console.
      case WINDOWS -> true;
    };
  }

  private static boolean isInForegroundByProc() {
    String stat = ProcFiles.SYSTEM.text("self/stat");
    List<String> fields = ProcFiles.words(stat.substring(stat.lastIndexOf(')') + 1));
    // The process group, and the foreground process group of the terminal.
    return fields.size() > 5 && fields.get(2).equals(fields.get(5));
  }

  private static boolean isInForegroundByPs() {
    String pid = Long.toString(ProcessHandle.current().pid());
    try {
      Process ps =
          new ProcessBuilder("ps", "-o", "pgid=", "-o", "tpgid=", "-p", pid)
              .redirectError(Redirect.DISCARD)
              .start();
      try (InputStream out = ps.getInputStream()) {
        List<String> groups =
            ProcFiles.words(new String(out.readAllBytes(), StandardCharsets.US_ASCII));
        // If another Ctrl-C has ended ps, it has reached the other children as well.
        return groups.size() == 2
            ? groups.get(0).equals(groups.get(1))
            : ps.waitFor() == INTERRUPTED;
      }
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
