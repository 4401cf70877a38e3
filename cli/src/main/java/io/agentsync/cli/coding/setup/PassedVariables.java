package io.agentsync.cli.coding.setup;

import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The environment variables that a client has to pass on to the server and the hooks.
 *
 * <p>Claude Code passes on all variables. Codex gives a server only a few standard ones and those
 * in {@code env_vars}. Gemini CLI removes names that suggest a secret, and in GitHub Actions nearly
 * all names, unless the server or the hook has them in its {@code env}.
 *
 * <p>Settings only ever get names. Gemini CLI turns an unset variable into an empty one, so
 * whatever reads one of these has to treat the two alike.
 */
final class PassedVariables {

  static final String PASSWORD = "PGPASSWORD";

  /** What the engines read for a login. */
  static final List<String> LOGIN =
      List.of(
          "AGENT_SYNC_ZOOKEEPER_CONFIG",
          "PGUSER",
          PASSWORD,
          "PGPASSFILE",
          "PGSERVICEFILE",
          "PGOPTIONS",
          "PGAPPNAME",
          "PGCONNECT_TIMEOUT",
          "PGCHANNELBINDING",
          "PGREQUIREAUTH",
          "PGREQUIRESSL",
          "PGGSSENCMODE",
          "PGKRBSRVNAME",
          "PGSSLMODE",
          "PGSSLNEGOTIATION",
          "PGSSLROOTCERT",
          "PGSSLCERT",
          "PGSSLKEY",
          "PGSSLCERTMODE",
          "PGSSLCRL",
          "PGSSLCRLDIR",
          "PGSSLSNI",
          "PGSSLMINPROTOCOLVERSION",
          "PGSSLMAXPROTOCOLVERSION",
          "PGMINPROTOCOLVERSION");

  static final List<String> OF_HOOKS =
      List.of("AGENT_SYNC_STORE", "AGENT_SYNC_SAMPLING", "XDG_STATE_HOME");

  private static final List<String> GENERAL =
      List.of(
          "AGENT_SYNC_STORE",
          "AGENT_SYNC_JOB",
          "AGENT_SYNC_RUN",
          "AGENT_SYNC_AGENT",
          "AGENT_SYNC_SAMPLING",
          "XDG_STATE_HOME",
          "JAVA_HOME");

  private PassedVariables() {}

  /** Returns the variables that the server's entry names. */
  static List<String> ofServer(Client client) {
    Stream<String> all = Stream.concat(GENERAL.stream(), LOGIN.stream());
    return switch (client) {
      case CLAUDE -> List.of();
      case CODEX -> all.toList();
      // "gemini mcp add" would save the password in the settings.
      case GEMINI -> all.filter(name -> !name.equals(PASSWORD)).toList();
    };
  }

  /** Returns an {@code env} for Gemini CLI, which would leave an unset {@code $NAME} as it is. */
  static ObjectNode references(List<String> names) {
    ObjectNode env = JsonOutline.JSON.createObjectNode();
    names.forEach(name -> env.put(name, "${" + name + ":-}"));
    return env;
  }
}
