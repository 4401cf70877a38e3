package io.agentsync.postgresql;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A reason for refusing a login that no retry can change. Proxies give these the same SQLSTATE as
 * their outages, so only the message tells them apart.
 */
enum LoginRefusal {
  CERTIFICATE("certificate (authentication failed|required)", "Check sslcert and sslkey"),
  AUTHENTICATION(
      "auth(entication)? failed|too many authentication|(wrong|invalid|incorrect|empty) password|no such user|user not found|invalid format for user",
      "Check the user name and the password, which comes from the application or the location, or else from the service file, PGPASSWORD or ~/.pgpass, in that order"),
  DATABASE(
      "no such database|database \\S+ does not exist",
      "Create the database, or correct its name in the store location"),
  ENCRYPTION(
      "(SSL|TLS)( connection)?( is)? required|connection is insecure",
      "Set sslmode to require or stronger"),
  ACCESS(
      "login rejected|not allowed to connect|allow_list",
      "Check that the proxy allows this user to connect from this address");

  private final String words;
  private final String remedy;

  LoginRefusal(String words, String remedy) {
    this.words = words;
    this.remedy = remedy;
  }

  /** Returns what to do. Under Gemini CLI, the user may well have set the variable that we lack. */
  String remedy(Map<String, String> environment) {
    if (this == AUTHENTICATION
        && environment.containsKey("GEMINI_CLI")
        && environment.getOrDefault("PGPASSWORD", "").isEmpty()) {
      return "Check the user name and the password. Gemini CLI hides password variables from MCP servers, so put the password in ~/.pgpass, unless the location or the service file has it";
    }
    return remedy;
  }

  static Optional<LoginRefusal> find(String message) {
    return Stream.of(values())
        .filter(it -> Pattern.compile(it.words, Pattern.CASE_INSENSITIVE).matcher(message).find())
        .findFirst();
  }
}
