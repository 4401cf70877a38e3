package io.agentsync.postgresql;

import io.agentsync.internal.engine.LocationSettings;
import io.agentsync.model.Durations;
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
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGProperty;
import org.postgresql.jdbcurlresolver.PgPassParser;

/**
 * A parsed store location: where the store is and how to log in.
 *
 * @param text the location as the user wrote it, which never contains a password
 * @param login the driver settings, which may include a password
 * @param supplier the application's source of passwords. Stores share connections only if their
 *     locations are equal, so a store never uses a connection that another supplier opened.
 */
record DatabaseLocation(
    String text,
    List<Server> servers,
    String database,
    Optional<Service> service,
    Map<String, String> login,
    String schema,
    Duration sessionTimeout,
    Duration connectTimeout,
    Optional<Supplier<String>> supplier) {

  record Server(String host, String port) {}

  private static final Pattern FORM =
      Pattern.compile("postgresql://(?:([^@/?]+)@)?([^@/?]*)(?:/([^@/?#\\s]*)/?)?(?:\\?(.*))?");
  private static final Pattern PASSWORD =
      Pattern.compile(
          "(?is)^[^/]*//[^@/]*:(?!\\d+[/,]).*@|^[^/]*//[^/?]*:[^/?]*@|(password|passwd|pwd)\\s*(=|%3D)");
  private static final Pattern SERVER =
      Pattern.compile("(?<host>[\\w.-]+|\\[[\\w:.%]+]|\\w*:\\w*:[\\w:.%]+)(?::(?<port>\\d+))?");
  private static final Pattern SCHEMA = Pattern.compile("(?!pg_|public$)[a-z_][a-z0-9_]{0,62}");
  private static final Duration SHORTEST_SESSION = Duration.ofSeconds(2);

  /** The driver settings that users may set. */
  private static final List<String> LOGIN =
      Stream.of(PGProperty.values())
          .map(PGProperty::getName)
          .filter(it -> it.matches("user|channelBinding|requireAuth|(ssl|gss|kerberos|jaas).*"))
          .toList();

  /**
   * The settings that are read from PGUSER and similar variables, as in psql. The server is not
   * among them, so that a location always refers to the same store.
   */
  private static final List<String> FROM_VARIABLES =
      List.of("user", "password", "sslmode", "sslrootcert", "sslcert", "sslkey");

  /**
   * Parses a location. As in psql, the location overrides the service file, which overrides
   * environment variables.
   */
  static DatabaseLocation parse(String text, Map<String, String> environment) {
    if (PASSWORD.matcher(text.replaceAll("(?<=[/@,])\\[[\\w:.%]+]", "ipv6")).find()) {
      throw new InvalidRequestException(
          "The store location contains a password, which would be visible in process listings. Put the password in ~/.pgpass, PGPASSWORD or a service file instead.");
    }
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      throw refused("it is not a well-formed PostgreSQL URI");
    }
    LocationSettings settings = new LocationSettings(parts.group(4), DatabaseLocation::refused);
    Map<String, String> login = new HashMap<>();
    for (String name : FROM_VARIABLES) {
      given(environment.get("PG" + name.toUpperCase(Locale.ROOT)))
          .ifPresent(value -> login.put(name, value));
    }
    Optional<Service> service = settings.take("service").map(it -> Service.find(it, environment));
    Map<String, String> section = service.map(Service::read).orElse(Map.of());
    section.forEach((key, value) -> loginSetting(key).ifPresent(name -> login.put(name, value)));
    given(parts.group(1)).ifPresent(user -> login.put("user", LocationSettings.decode(user)));
    for (String name : LOGIN) {
      if (!name.equals("sslpassword")) {
        settings.take(name).ifPresent(value -> login.put(name, value));
      }
    }
    login.putIfAbsent("user", System.getProperty("user.name"));
    String schema = settings.take("schema").orElse("agent_sync");
    Duration session = settings.takeDuration("session-timeout", Duration.ofSeconds(10));
    Duration connect = settings.takeDuration("connect-timeout", Duration.ofSeconds(5));
    settings.requireNoOthers();
    if (!SCHEMA.matcher(schema).matches()) {
      throw refused(
          "\"%s\" cannot be used as the schema. A schema name has up to 63 lowercase letters, digits and underscores, does not start with a digit or pg_, and is not \"public\""
              .formatted(schema));
    }
    if (session.compareTo(SHORTEST_SESSION) < 0) {
      throw refused(
          "a session-timeout of %s is shorter than the minimum of %s"
              .formatted(Durations.format(session), Durations.format(SHORTEST_SESSION)));
    }
    List<Server> servers =
        servers(
            given(parts.group(2)).orElse(section.getOrDefault("host", "")),
            section.getOrDefault("port", "5432"));
    String database =
        given(parts.group(3))
            .map(LocationSettings::decode)
            .or(() -> given(section.get("dbname")))
            .orElseThrow(() -> refused("the database name is missing"));
    return new DatabaseLocation(
        text,
        servers,
        database,
        service,
        Map.copyOf(login),
        schema,
        session,
        connect,
        Optional.empty());
  }

  DatabaseLocation withPassword(Supplier<String> password) {
    return new DatabaseLocation(
        text,
        servers,
        database,
        service,
        login,
        schema,
        sessionTimeout,
        connectTimeout,
        Optional.of(password));
  }

  /**
   * Returns the driver's name for a psql setting. An unsupported TLS setting is an error, because
   * ignoring it could weaken security.
   */
  private static Optional<String> loginSetting(String key) {
    Optional<String> name = LOGIN.stream().filter(key.replace("_", "")::equalsIgnoreCase).findAny();
    if (name.isEmpty() && key.startsWith("ssl")) {
      throw refused(
          "its service uses the setting \"%s\", which the JDBC driver does not support"
              .formatted(key));
    }
    return name;
  }

  private static List<Server> servers(String hosts, String defaultPorts) {
    String[] ports = defaultPorts.split(",", -1);
    List<Server> all = new ArrayList<>();
    for (String server : hosts.split(",", -1)) {
      Matcher address = SERVER.matcher(server);
      String port = address.matches() ? address.group("port") : "";
      port = given(port).orElse(ports[all.size() % ports.length]);
      if (!address.matches() || !port.matches("[1-9]\\d{0,4}") || Integer.parseInt(port) > 65_535) {
        throw refused(
            "the server address is missing or malformed (use HOST, HOST:PORT or ?service=NAME)");
      }
      all.add(new Server(address.group("host").replaceAll("[\\[\\]]", ""), port));
    }
    return all;
  }

  /** Returns the JDBC URL of the database on one server. */
  String url(Server server) {
    return (server.host().contains(":")
            ? "jdbc:postgresql://[%s]:%s/%s"
            : "jdbc:postgresql://%s:%s/%s")
        .formatted(
            server.host(), server.port(), URLEncoder.encode(database, StandardCharsets.UTF_8));
  }

  /**
   * Returns the password for one server. The files are read each time, because the password may
   * have changed.
   */
  Optional<String> password(Server server) throws ConnectFailure {
    if (supplier.isPresent()) {
      return Optional.of(supplied(supplier.get()));
    }
    return service
        .flatMap(it -> given(it.read().get("password")))
        .or(() -> given(login.get("password")))
        .or(() -> given(PgPassParser.getPassword(server.host(), server.port(), database, user())));
  }

  private static String supplied(Supplier<String> supplier) throws ConnectFailure {
    Optional<String> password;
    try {
      password = given(supplier.get());
    } catch (RuntimeException e) {
      // A token service can have an outage, just like the server.
      throw new ConnectFailure(
          "the password supplier failed (%s). Check the source of the password".formatted(e),
          true,
          e);
    }
    return password.orElseThrow(
        () ->
            new ConnectFailure(
                "the password supplier returned no password. Make it return the password, or remove it",
                false,
                null));
  }

  private static Optional<String> given(@Nullable String text) {
    return Optional.ofNullable(text).filter(it -> !it.isEmpty());
  }

  private static InvalidRequestException refused(String reason) {
    return new InvalidRequestException(
        "The store location is not valid: %s. A valid location looks like postgresql://user@db.example.org:5432/agents?schema=team."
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
