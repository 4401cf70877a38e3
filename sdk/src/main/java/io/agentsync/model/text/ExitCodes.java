package io.agentsync.model.text;

import java.util.Map;
import java.util.Optional;

/** Explains the exit codes by which a shell or the JDK reports what has become of a process. */
public final class ExitCodes {

  /** A command was found, but could not be run. */
  public static final int CANNOT_RUN = 126;

  public static final int NOT_FOUND = 127;

  private static final int TIMED_OUT = 124;
  private static final int SIGNAL_BASE = 128;
  private static final int LAST_SIGNAL = 31;
  private static final int SIGINT = 2;
  private static final int SIGKILL = 9;
  private static final int SIGTERM = 15;

  /** Only the signals that have the same number on Linux and macOS. */
  private static final Map<Long, String> NAMES =
      Map.ofEntries(
          Map.entry(1L, "SIGHUP"),
          Map.entry(2L, "SIGINT"),
          Map.entry(3L, "SIGQUIT"),
          Map.entry(4L, "SIGILL"),
          Map.entry(5L, "SIGTRAP"),
          Map.entry(6L, "SIGABRT"),
          Map.entry(8L, "SIGFPE"),
          Map.entry(9L, "SIGKILL"),
          Map.entry(11L, "SIGSEGV"),
          Map.entry(13L, "SIGPIPE"),
          Map.entry(14L, "SIGALRM"),
          Map.entry(15L, "SIGTERM"),
          Map.entry(24L, "SIGXCPU"),
          Map.entry(25L, "SIGXFSZ"));

  private ExitCodes() {}

  public static boolean isFailureToStart(long code) {
    return code == CANNOT_RUN || code == NOT_FOUND;
  }

  public static boolean isSignal(long code) {
    return code > SIGNAL_BASE && code <= SIGNAL_BASE + LAST_SIGNAL;
  }

  /** SIGINT and SIGTERM are requests to stop, as with Ctrl-C or in a rolling restart. */
  public static boolean isRequestToStop(long code) {
    return code == SIGNAL_BASE + SIGINT || code == SIGNAL_BASE + SIGTERM;
  }

  /** Returns a name such as {@code SIGTERM}; empty for an ordinary exit code or a rare signal. */
  public static Optional<String> signalName(long code) {
    return Optional.ofNullable(NAMES.get(code - SIGNAL_BASE));
  }

  /** Returns a phrase such as {@code killed by SIGTERM}; empty for an ordinary exit code. */
  public static Optional<String> signal(long code) {
    if (!isSignal(code)) {
      return Optional.empty();
    }
    return Optional.of(
        "killed by "
            + signalName(code).orElse("signal " + (code - SIGNAL_BASE))
            + (mayMeanOutOfMemory(code) ? ", possibly for lack of memory" : ""));
  }

  /** Returns words such as {@code exited with code 127 (command not found)}. */
  public static String describe(int code) {
    Optional<String> meaning =
        switch (code) {
          case TIMED_OUT -> Optional.of("usually from timeout");
          case CANNOT_RUN -> Optional.of("the command could not be run");
          case NOT_FOUND -> Optional.of("command not found");
          default -> signal(code);
        };
    return "exited with code " + code + meaning.map(" (%s)"::formatted).orElse("");
  }

  /** The kernel and container runtimes use SIGKILL when memory runs out. */
  public static boolean mayMeanOutOfMemory(long code) {
    return code == SIGNAL_BASE + SIGKILL;
  }
}
