package io.agentsync.postgresql;

import io.agentsync.internal.engine.LocationSettings;
import io.agentsync.model.InvalidRequestException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGProperty;
import org.postgresql.jdbcurlresolver.PgPassParser;
import org.postgresql.jdbcurlresolver.PgServiceConfParser;

/**
 * Where a store is, and how to log in.
 *
 * @param text the location as it was given; never with a password
 * @param url the servers and the database, for the driver
 * @param login the settings of the driver, perhaps with a password
 */
record DatabaseLocation(
    String text,
    String url,
    Map<String, String> login,
    String schema,
    Duration sessionTimeout,
    Duration connectTimeout) {

  private static final Pattern FORM =
      Pattern.compile("postgresql://(?:([^@/?]+)@)?([^@/?]*)(?:/([^@/?#\\s]*)/?)?(?:\\?(.*))?");
  private static final Pattern PASSWORD =
      Pattern.compile("(?is)^[^/]*//[^@/]*:(?!\\d+[/,]).*@|^[^/]*//[^/?]*:[^/?]*@|password\\s*=");
  private static final Pattern SERVER =
      Pattern.compile("([\\w.-]+|\\[[\\w:.%]+])(?::([1-9]\\d{0,4}))?");
  private static final Pattern SCHEMA = Pattern.compile("(?!pg_|public$)[a-z_][a-z0-9_]{0,62}");
  private static final Duration SHORTEST_SESSION = Duration.ofSeconds(2);

  /** What psql takes from PGUSER and so on. Not the server: one text names one store. */
  private static final List<String> FROM_VARIABLES =
      List.of("user", "password", "sslmode", "sslrootcert", "sslcert", "sslkey");

  /** Reads a location. As for psql, it comes before a service file, and that before variables. */
  static DatabaseLocation parse(String text, Map<String, String> environment) {
    if (PASSWORD.matcher(text).find()) {
      throw new InvalidRequestException(
          "The location of the store has a password, which process lists would show. Put it into ~/.pgpass, PGPASSWORD or a service file.");
    }
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      throw refused("it has another form");
    }
    LocationSettings settings = new LocationSettings(parts.group(4), DatabaseLocation::refused);
    Map<String, String> login = new HashMap<>();
    for (String name : FROM_VARIABLES) {
      given(environment.get("PG" + name.toUpperCase(Locale.ROOT)))
          .ifPresent(value -> login.put(name, value));
    }
    settings.take("service").ifPresent(name -> login.putAll(service(name)));
    given(parts.group(1)).ifPresent(user -> login.put("user", LocationSettings.decode(user)));
    for (PGProperty property : PGProperty.values()) {
      String name = property.getName();
      if (name.matches("user|channelBinding|requireAuth|(ssl(?!password$)|gss|kerberos|jaas).*")) {
        settings.take(name).ifPresent(value -> login.put(name, value));
      }
    }
    String schema = settings.take("schema").orElse("agent_sync");
    Duration session = settings.takeDuration("session-timeout", Duration.ofSeconds(10));
    Duration connect = settings.takeDuration("connect-timeout", Duration.ofSeconds(5));
    settings.requireNoOthers();
    if (!SCHEMA.matcher(schema).matches()) {
      throw refused(
          "\"%s\" is not a schema of its own, of small letters, digits and _".formatted(schema));
    }
    if (session.compareTo(SHORTEST_SESSION) < 0) {
      throw refused("its session-timeout is shorter than 2s");
    }
    return new DatabaseLocation(
        text, url(parts, login), Map.copyOf(login), schema, session, connect);
  }

  /** Returns the URL, and completes the login for it. */
  private static String url(Matcher parts, Map<String, String> login) {
    String servers = given(parts.group(2)).orElse(login.getOrDefault("PGHOST", ""));
    String[] ports = login.getOrDefault("PGPORT", "5432").split(",", -1);
    List<String> all = new ArrayList<>();
    for (String server : servers.split(",", -1)) {
      Matcher address = SERVER.matcher(server);
      if (!address.matches() || Integer.parseInt(given(address.group(2)).orElse("1")) > 65_535) {
        throw refused("it names no server as HOST or HOST:PORT");
      }
      all.add(
          address.group(1)
              + ":"
              + given(address.group(2)).orElse(ports[all.size() % ports.length]));
    }
    String database =
        given(parts.group(3))
            .map(LocationSettings::decode)
            .or(() -> given(login.get("PGDBNAME")))
            .orElseThrow(() -> refused("it names no database"));
    // The driver would look for all servers in one line.
    String user = login.computeIfAbsent("user", none -> System.getProperty("user.name"));
    for (String server : all) {
      int colon = server.lastIndexOf(':');
      login.computeIfAbsent(
          "password",
          none ->
              PgPassParser.getPassword(
                  server.substring(0, colon), server.substring(colon + 1), database, user));
    }
    return "jdbc:postgresql://%s/%s"
        .formatted(String.join(",", all), URLEncoder.encode(database, StandardCharsets.UTF_8));
  }

  private static Map<String, String> service(String name) {
    Properties found = PgServiceConfParser.getServiceProperties(name);
    if (found == null) {
      throw refused(
          "neither PGSERVICEFILE nor ~/.pg_service.conf has a valid service \"%s\""
              .formatted(name));
    }
    return found.stringPropertyNames().stream()
        .collect(Collectors.toMap(key -> key, found::getProperty));
  }

  private static Optional<String> given(@Nullable String text) {
    return Optional.ofNullable(text).filter(it -> !it.isEmpty());
  }

  private static InvalidRequestException refused(String reason) {
    return new InvalidRequestException(
        "The location of the store cannot be used: %s. Write it like postgresql://user@db.example.org:5432/agents?schema=team."
            .formatted(reason));
  }

  String user() {
    return login.getOrDefault("user", "");
  }

  /** Leaves out the password. */
  @Override
  public String toString() {
    return text;
  }
}
