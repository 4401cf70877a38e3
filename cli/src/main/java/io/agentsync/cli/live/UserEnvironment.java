package io.agentsync.cli.live;

import java.util.List;
import java.util.Map;

/** The environment variables that the launcher has changed for Java, but not for other commands. */
public final class UserEnvironment {

  /** The variable by which the launcher names itself. */
  public static final String LAUNCHER = "SYNC_DIAG_LAUNCHER";

  /** The variable in which the launcher for Windows passes its command line. */
  public static final String ARGUMENTS = "SYNC_DIAG_ARGUMENTS";

  /** Before the name of a changed variable. The old value follows a "=" unless it was unset. */
  private static final String KEPT = "SYNC_DIAG_KEPT_";

  private UserEnvironment() {}

  /** Gives a command the variables as the launcher found them. */
  public static void restore(Map<String, String> environment) {
    for (String name : List.copyOf(environment.keySet())) {
      if (name.startsWith(KEPT)) {
        String changed = name.substring(KEPT.length());
        String old = environment.getOrDefault(name, "");
        environment.remove(name);
        environment.remove(changed);
        if (!old.isEmpty()) {
          environment.put(changed, old.substring(1));
        }
      }
    }
    environment.remove(LAUNCHER);
    environment.remove(ARGUMENTS);
  }
}
