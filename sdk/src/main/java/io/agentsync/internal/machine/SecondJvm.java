package io.agentsync.internal.machine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a small program of ours in another JVM, with this one's Java and class path. */
public final class SecondJvm {

  private SecondJvm() {}

  /**
   * Prepares a process whose standard error is discarded.
   *
   * @param options for the JVM, which ignores those that it does not know
   */
  public static ProcessBuilder of(List<String> options, Class<?> program, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of("-XX:-PrintWarnings", "-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UseSerialGC"));
    command.addAll(options);
    command.add(program.getName());
    command.addAll(List.of(arguments));
    ProcessBuilder java = new ProcessBuilder(command);
    // Their options could select a second garbage collector, or a port that is in use.
    List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
        .forEach(java.environment()::remove);
    java.environment().put("CLASSPATH", System.getProperty("java.class.path", ""));
    return java.redirectError(ProcessBuilder.Redirect.DISCARD);
  }
}
