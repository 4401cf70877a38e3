package io.agentsync.cli.text;

import java.util.Locale;
import java.util.Map;

/** When to use colors. An option overrides the environment. */
public enum ColorPolicy {
  /** On a terminal, unless the environment forbids it. */
  AUTO,
  ALWAYS,
  NEVER;

  /** Returns whether to use colors in a stream, which may or may not be a terminal. */
  public boolean allows(boolean terminal, Map<String, String> environment) {
    return switch (this) {
      case ALWAYS -> true;
      case NEVER -> false;
      case AUTO ->
          environment.getOrDefault("NO_COLOR", "").isEmpty()
              && (forced(environment)
                  || (terminal && !environment.getOrDefault("TERM", "").equals("dumb")));
    };
  }

  private static boolean forced(Map<String, String> environment) {
    String value = environment.getOrDefault("CLICOLOR_FORCE", "");
    return !value.isEmpty() && !value.equals("0");
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
