package io.agentsync.internal.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Passes the file descriptors above 2 on to a command. The JVM closes them in every process that it
 * starts, so a shell reopens them through {@code /proc} and then replaces itself with the command.
 */
public final class InheritedDescriptors {

  /** Only the launcher can tell the caller's descriptors from those that the JVM has opened. */
  private static final String NUMBERS = "agentsync.descriptors";

  /** The launcher's bash. Other shells cannot open a descriptor above 9. */
  private static final String BASH = "agentsync.bash";

  private InheritedDescriptors() {}

  /**
   * Returns the words that start a command with the descriptors that this process inherited.
   *
   * @param sharesStdout whether the command writes to the standard output of this process
   * @param warnings receives a message for each descriptor that cannot be passed on
   */
  public static List<String> passedTo(
      List<String> command, boolean sharesStdout, Consumer<String> warnings) {
    StringBuilder script = new StringBuilder();
    for (String number : ProcFiles.words(System.getProperty(NUMBERS, ""))) {
      Optional<Descriptor> descriptor = Descriptor.read(number);
      Optional<String> opening = descriptor.flatMap(it -> it.opening(sharesStdout));
      if (opening.isPresent()) {
        script.append(
            "%s || echo 'sync-diag: %s' >&2\n"
                .formatted(opening.get(), warning(number, "it could not be reopened")));
      } else {
        String reason =
            descriptor
                .map(it -> it.file() + " cannot be reopened")
                .orElse("that needs /proc on Linux");
        warnings.accept(warning(number, reason));
      }
    }
    if (script.isEmpty()) {
      return command;
    }
    // With these options, bash reads no startup file and ignores exported functions.
    List<String> words = new ArrayList<>(List.of(System.getProperty(BASH, "bash"), "--norc", "-p"));
    words.addAll(List.of("-c", script + "exec -- \"$@\"", "sync-diag"));
    words.addAll(command);
    return words;
  }

  /** Returns whether a command gets a descriptor as a pipe from which it can read. */
  public static boolean isReadablePipe(String number) {
    return ProcFiles.words(System.getProperty(NUMBERS, "")).contains(number)
        && Descriptor.read(number)
            .filter(it -> it.type() == Descriptor.FIFO && !it.flags().isWriteOnly())
            .isPresent();
  }

  private static String warning(String number, String reason) {
    return "the command will not get file descriptor %s, because %s. If the command needs it, open it inside the command, with bash -c. Otherwise, close it with %s>&-."
        .formatted(number, reason, number);
  }

  /**
   * An open descriptor of this process.
   *
   * @param file a path, or a name such as {@code pipe:[42]}
   * @param type the file type, as in inode(7)
   */
  private record Descriptor(
      String number, String file, int type, DescriptorFlags flags, long position) {

    private static final int TYPE_BITS = 0170000;
    private static final int FIFO = 0010000;
    private static final int REGULAR = 0100000;

    static Optional<Descriptor> read(String number) {
      if (OperatingSystem.CURRENT != OperatingSystem.LINUX) {
        return Optional.empty();
      }
      String info = ProcFiles.SYSTEM.text("self/fdinfo/" + number);
      if (info.isEmpty()) {
        return Optional.empty();
      }
      try {
        return Optional.of(
            new Descriptor(
                number,
                ProcFiles.SYSTEM.link("self/fd/" + number),
                (Integer) Files.getAttribute(Path.of(path(number)), "unix:mode") & TYPE_BITS,
                DescriptorFlags.in(info),
                ProcFiles.field(info, "pos")));
      } catch (IOException e) {
        return Optional.empty();
      }
    }

    private static String path(String number) {
      return "/proc/" + Machine.pid() + "/fd/" + number;
    }

    /** Returns the shell commands that open this descriptor in a child; empty if none can. */
    Optional<String> opening(boolean sharesStdout) {
      for (String standard : sharesStdout ? List.of("1", "2", "0") : List.of("2", "0")) {
        if (read(standard).filter(this::canBeCopiedFrom).isPresent()) {
          return Optional.of(redirect(">&" + standard));
        }
      }
      // Opening ptmx would create a new terminal.
      if ((type != FIFO && !file.startsWith("/")) || file.endsWith("/ptmx")) {
        return Optional.empty();
      }
      String operator = operator();
      String open = redirect(operator + path(number));
      if (type == FIFO && file.startsWith("/")) {
        // Opening one end of a named pipe would block if the other end has been closed.
        return Optional.of(redirect("<>" + path(number)) + " && " + open);
      }
      if (type == REGULAR && position > 0 && !operator.equals(">>")) {
        return Optional.of(
            open
                + " && command -p dd bs=1 count=0 skip="
                + position
                + " <&"
                + number
                + " 2>/dev/null");
      }
      return Optional.of(open);
    }

    /** Recognizes {@code 3>&1}. Two readers of one file each keep their own position, though. */
    private boolean canBeCopiedFrom(Descriptor other) {
      return file.equals(other.file)
          && flags.accessMode() == other.flags.accessMode()
          && (type != REGULAR || flags.isWriteOnly());
    }

    private String operator() {
      if (flags.isReadOnly()) {
        return "<";
      }
      return flags.isWriteOnly() || (flags.appends() && type == REGULAR) ? ">>" : "<>";
    }

    /** Without {@code command}, a failure would end a shell that is in POSIX mode. */
    private String redirect(String redirection) {
      return "command exec " + number + redirection;
    }
  }
}
