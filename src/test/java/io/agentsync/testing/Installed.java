package io.agentsync.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;

/** The programs that some tests need, and that a machine may lack. */
public final class Installed {

  private Installed() {}

  /** Skips the test unless the programs can be run. */
  public static void assumeInstalled(String... programs) {
    for (String program : programs) {
      assumeTrue(runs(program), "needs " + program);
    }
  }

  private static boolean runs(String program) {
    try {
      ProcessBuilder version =
          new ProcessBuilder(program, "--version")
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectErrorStream(true);
      return version.start().onExit().join().exitValue() == 0;
    } catch (IOException absent) {
      return false;
    }
  }
}
