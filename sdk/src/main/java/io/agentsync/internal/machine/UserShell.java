package io.agentsync.internal.machine;

import java.util.List;
import java.util.Map;

/** The shell in which users type commands, and which runs the commands that they configure. */
public enum UserShell {

  /** {@code sh}, with the signals, file modes and terminal settings that go with it. */
  POSIX,

  /** {@code cmd.exe}. Its users may also paste commands into PowerShell. */
  CMD;

  /** Returns the shell of the system that this process runs on. */
  public static UserShell ofPlatform() {
    return OperatingSystem.CURRENT == OperatingSystem.WINDOWS ? CMD : POSIX;
  }

  /** Returns whether its terminal shows colors. The older console of Windows prints their codes. */
  public boolean showsColors(Map<String, String> environment) {
    return this == POSIX
        || environment.containsKey("WT_SESSION")
        || environment.containsKey("TERM");
  }

  /** Returns the program and arguments that run a command line. */
  public List<String> running(String line) {
    // Java passes on a quoted argument as it is, and /s makes cmd remove only the outer quotes.
    return this == POSIX
        ? List.of("sh", "-c", line)
        : List.of("cmd.exe", "/d", "/s", "/c", "\"" + line + " \"");
  }

  /**
   * Returns a text that is safe as the value of a variable. {@code cmd.exe} parses a line after it
   * has inserted the variables, so their operators are replaced with spaces.
   */
  public String inert(String text) {
    return this == POSIX ? text : text.replaceAll("[&|<>^%!\\p{Cntrl}]", " ");
  }
}
