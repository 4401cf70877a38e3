package io.agentsync.internal.machine;

import io.agentsync.internal.machine.ProcessUsage.Role;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Recognizes {@code sync-diag} and well-known daemons. The arguments are not kept. */
final class ProgramRoles {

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
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      // An agent may have the tool's jar on its class path, too.
      boolean jar =
          i > 0 && words.get(i - 1).equals("-jar") && fileName(word).equals("sync-diag.jar");
      if (jar || word.startsWith("io.agentsync.cli.")) {
        return ofTool(words.subList(i + 1, words.size()));
      } else if (JAVA_DAEMONS.stream().anyMatch(word::endsWith)) {
        return Role.DAEMON;
      }
    }
    return Role.WORKER;
  }

  /** The first subcommand counts, because the user's own command may have any words. */
  private static Role ofTool(List<String> words) {
    for (String word : words) {
      if (ARRIVALS.contains(word)) {
        return Role.ARRIVAL;
      } else if (word.matches("(--)?wait")) {
        return Role.OBSERVER;
      } else if (word.matches("(--)?(step|fanout|resume|phases)")) {
        return Role.RUNNER;
      } else if (word.matches("--|(--)?(exec|status)")) {
        break;
      }
    }
    return Role.TOOL;
  }

  static String fileName(String path) {
    return path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
  }
}
