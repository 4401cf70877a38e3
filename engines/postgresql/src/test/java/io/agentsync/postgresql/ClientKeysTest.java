package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.model.StoreException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logins with a client certificate, and with keys as OpenSSL writes them. */
@Timeout(120)
class ClientKeysTest {

  private static final String KEYS =
      """
      umask 077
      openssl genpkey -algorithm RSA -out rsa.key
      openssl ecparam -genkey -name prime256v1 -out ec.key
      openssl ecparam -genkey -name secp384r1 -out p384.key
      openssl genpkey -algorithm ED25519 -out ed.key
      for name in rsa ec p384 ed; do
        openssl req -new -key $name.key -subj /CN=agents |
          openssl x509 -req -CA ca.crt -CAkey ca.key -set_serial 1 -out $name.crt
      done
      openssl rsa -in rsa.key -traditional -out pkcs1.key
      openssl rsa -in rsa.key -traditional -outform DER -out pkcs1.der
      openssl rsa -in rsa.key -traditional -aes128 -passout pass:secret -out locked1.key
      openssl pkey -in rsa.key -aes128 -passout pass:secret -out locked8.key
      openssl pkcs8 -topk8 -in rsa.key -nocrypt -outform DER -out rsa.pk8
      openssl pkcs8 -topk8 -in ec.key -nocrypt -out ec8.key
      cat ec.key ec.crt >both.pem
      cp ec.key open.key; chmod 644 open.key
      touch empty.key empty.p12
      mkdir -p home/.postgresql foreign/.postgresql
      cp ec.key home/.postgresql/postgresql.key; cp ec.crt home/.postgresql/postgresql.crt
      cp locked8.key foreign/.postgresql/postgresql.key; cp data/server.crt foreign/.postgresql/postgresql.crt
      """;

  @TempDir static Path directory;
  private static TestServer server;

  @BeforeAll
  static void startServer() throws Exception {
    server = new TestServer(directory.resolve("data"));
    run("openssl req -x509 -nodes -newkey rsa:2048 -subj /CN=ca -keyout ca.key -out ca.crt");
    server.sql("ALTER SYSTEM SET ssl_ca_file = '%s'".formatted(directory.resolve("ca.crt")));
    Files.writeString(
        directory.resolve("data/pg_hba.conf"),
        "hostssl all agents all cert\nhost all postgres all trust\n");
    server.useTls();
    run(KEYS);
  }

  private static void run(String script) throws Exception {
    Process shell = new ProcessBuilder("sh", "-ec", script).directory(directory.toFile()).start();
    assumeTrue(shell.waitFor() == 0, "needs OpenSSL 3");
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  /** Returns whether the server has received a certificate. */
  private static boolean logIn(String user, String home, String settings) {
    DatabaseLocation location =
        DatabaseLocation.parse(
            server.location(user, "s") + settings.replace("DIR", directory.toString()),
            Map.of("HOME", directory.resolve(home).toString()));
    try (DatabaseConnection connection =
        new Connector(location).open(Database.newKey(), Duration.ofSeconds(30))) {
      return connection.is(
          "SELECT client_dn IS NOT NULL FROM pg_stat_ssl WHERE pid = pg_backend_pid()");
    } catch (SQLException e) {
      throw DatabaseConnection.explain(location, e);
    }
  }

  private static boolean logInWith(String certificate, String key) {
    return logIn("agents", "none", "&sslcert=DIR/%s&sslkey=DIR/%s".formatted(certificate, key));
  }

  @ParameterizedTest
  @CsvSource({
    "rsa.crt,rsa.key",
    "rsa.crt,pkcs1.key",
    "rsa.crt,pkcs1.der",
    "rsa.crt,rsa.pk8",
    "ec.crt,ec.key",
    "ec.crt,ec8.key",
    "p384.crt,p384.key",
    "ed.crt,ed.key",
    "both.pem,both.pem"
  })
  void everyFormatOfPsqlIsAccepted(String certificate, String key) {
    assertThat(logInWith(certificate, key)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "&ssl_max_protocol_version=TLSv1.2",
        "&sslmode=verify-full&sslrootcert=DIR/data/server.crt"
      })
  void theDefaultFilesAreUsed(String settings) {
    assertThat(logIn("agents", "home", settings)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "&sslmode=require&sslrootcert=DIR/ca.crt,SSL error",
    "&sslrootcert=system,SSL error",
    "&sslmode=verify-ca&sslrootcert=DIR/absent.crt,Could not open"
  })
  void theServerIsStillVerified(String settings, String reason) {
    assertThatThrownBy(() -> logIn("agents", "home", settings)).hasMessageContaining(reason);
  }

  @Test
  void aKeyForAnotherServerIsLeftAlone() {
    assertThat(logIn("postgres", "foreign", "&sslmode=require")).isFalse();
  }

  @Test
  void theDefaultFilesCanBeTurnedOff() {
    assertThat(logIn("postgres", "home", "&sslmode=require&sslcertmode=disable")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "rsa.crt,locked1.key,openssl pkey -in",
    "rsa.crt,locked8.key,openssl pkey -in",
    "rsa.crt,ca.key,does not match",
    "rsa.crt,ec.key,not a private RSA key",
    "ec.crt,empty.key,not a private EC key",
    "ec.crt,open.key,chmod 600",
    "ec.crt,absent.key,does not exist",
    "absent.crt,ec.key,does not exist",
    "ec.key,ec.key,not an X.509 certificate",
    "rsa.crt,empty.p12,Check sslcert and sslkey"
  })
  void anUnusableKeyIsNotAnOutage(String certificate, String key, String reason) {
    assertThatThrownBy(() -> logInWith(certificate, key))
        .isExactlyInstanceOf(StoreException.class)
        .hasMessageContaining(reason);
  }
}
