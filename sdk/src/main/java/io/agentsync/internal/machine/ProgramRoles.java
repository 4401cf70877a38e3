package io.agentsync.internal.machine;

import io.agentsync.internal.machine.ProcessUsage.Role;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Recognizes {@code sync-diag} and well-known daemons. The arguments are not kept. */
public final class ProgramRoles {

  private static final Set<String> DAEMONS =
      Set.of("ssh-agent", "gpg-agent", "dirmngr", "keyboxd", "dbus-daemon", "adb", "sccache");

  private static final List<String> JAVA_DAEMONS =
      List.of(".GradleDaemon", ".KotlinCompileDaemon", ".MavenDaemon");

  private static final Set<String> ARRIVALS =
      Set.of("sync", "--sync", "arrive", "--arrive", "gather");

  private ProgramRoles() {}

  static Role of(String program, Supplier<List<String>> arguments) {
    return switch (program) {
      case "java" -> ofJava(arguments.get());
      case "bash" -> isLauncher(arguments.get()) ? Role.TOOL : Role.WORKER;
      default -> DAEMONS.contains(program) ? Role.DAEMON : Role.WORKER;
    };
  }

  private static boolean isLauncher(List<String> words) {
    return words.stream().limit(2).anyMatch(word -> fileName(word).equals("sync-diag"));
  }

  private static Role ofJava(List<String> words) {
    int first = firstOfTool(words);
    if (first > 0) {
      return ofTool(words.subList(first, words.size()));
    }
    boolean daemon =
        words.stream().anyMatch(word -> JAVA_DAEMONS.stream().anyMatch(word::endsWith));
    return daemon ? Role.DAEMON : Role.WORKER;
  }

  /**
   * Returns the index of the tool's first argument in a JVM's command line; 0 for other programs.
   */
  private static int firstOfTool(List<String> words) {
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      // An agent may have the tool's jar on its class path, too.
      boolean jar =
          i > 0 && words.get(i - 1).equals("-jar") && fileName(word).equals("sync-diag.jar");
      if (jar || word.startsWith("io.agentsync.cli.")) {
        return i + 1;
      }
    }
    return 0;
  }

  /** Returns the arguments of {@code sync-diag} or its launcher; none for any other process. */
  public static List<String> argumentsOfTool(ProcessUsage process) {
    if (!process.role().isTool()) {
      return List.of();
    }
    List<String> words = ProcessTable.arguments(process.pid());
    return words.subList(
        Math.min(words.size(), isLauncher(words) ? 2 : firstOfTool(words)), words.size());
  }

  private static Role ofTool(List<String> words) {
    boolean arrives =
        words.stream()
            .takeWhile(word -> !word.matches("(--)?(exec|step)"))
            .anyMatch(ARRIVALS::contains);
    return arrives ? Role.ARRIVAL : Role.TOOL;
  }

  static String fileName(String path) {
    return path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
  }
}
