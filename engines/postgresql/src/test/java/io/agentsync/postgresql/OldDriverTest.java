package io.agentsync.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.engine.LocationSettings;
import io.agentsync.model.AgentSyncException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Programs whose dependency management has replaced our driver, as Spring Boot 3.2 does. */
@Timeout(120)
class OldDriverTest {

  @TempDir static Path directory;
  private static TestServer server;

  static final class Program {
    private Program() {}

    public static void main(String[] args) throws InterruptedException {
      try (AgentSynchronizer synchronizer = AgentSynchronizer.open(args[0])) {
        System.out.println("success: " + synchronizer.meet("p", "a", Set.of("a")).success());
      } catch (AgentSyncException e) {
        System.out.println(e);
      }
    }
  }

  @BeforeAll
  static void startServer() throws Exception {
    server = new TestServer(directory.resolve("data"));
    server.useTls();
    TestServer.certify(directory.resolve("other"));
    Files.writeString(directory.resolve("services"), "[bound]\nchannel_binding=require\n");
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource({
    "require_auth=scram-sha-256,, require_auth, 42.7.11",
    "requireAuth=scram-sha-256&channelBinding=require,, channelBinding, 42.7.12",
    "service=bound,, channel_binding in its service, 42.7.12",
    "sslmode=require, PGREQUIREAUTH=!password, PGREQUIREAUTH, 42.7.11",
    "sslmode=require&sslNegotiation=direct,, sslNegotiation, 42.7.15",
    "sslmode=prefer, PGGSSENCMODE=require, PGGSSENCMODE, 42.7.15"
  })
  void aSettingThatTheDriverIgnoresIsRefused(
      String settings, String variable, String source, String needed) throws Exception {
    assertThat(run(settings, variable))
        .contains("InvalidRequestException", source, "needs version " + needed, "has 42.6.2");
  }

  @ParameterizedTest
  @CsvSource({
    "channelBinding=prefer&sslNegotiation=postgres&gssUseDefaultCreds=false&gssencmode=prefer,",
    "sslmode=verify-full&sslrootcert=DIR/data/server.crt&ssl_min_protocol_version=TLSv1.3,",
    "channel_binding=disable, PGCHANNELBINDING=require"
  })
  void otherLocationsWork(String settings, String variable) throws Exception {
    assertThat(run(settings, variable)).contains("success: true");
  }

  @ParameterizedTest
  @CsvSource({
    "sslmode=require&sslrootcert=DIR/other.crt, certificates",
    "sslrootcert=system, certificates"
  })
  void olderRequirementsAreStillEnforced(String settings, String named) throws Exception {
    assertThat(run(settings, null)).contains(named).doesNotContain("success");
  }

  @ParameterizedTest
  @CsvSource({
    "channel_binding=REQUIRE, 12",
    "require_auth=none, 11",
    "gssUseDefaultCreds=true, 5",
    "sslnegotiation=direct, 15",
    "gssencmode=require, 15"
  })
  void eachSettingNeedsExactlyItsVersion(String setting, int patch) {
    LoginSettings given =
        new LoginSettings(
            Map.of(), Map.of(), new LocationSettings(setting, DatabaseLocation::refused));

    assertThatThrownBy(() -> new DriverVersion(42, 7, patch - 1).requireSupport(given))
        .hasMessageContaining("needs version 42.7." + patch);
    assertThatCode(() -> new DriverVersion(42, 7, patch).requireSupport(given))
        .doesNotThrowAnyException();
    assertThatCode(() -> new DriverVersion(42, 8, 0).requireSupport(given))
        .doesNotThrowAnyException();
  }

  private static String run(String settings, String variable) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            "target/drivers/old.jar" + File.pathSeparator + System.getProperty("java.class.path"),
            Program.class.getName(),
            server.newLocation()
                + "&connect-timeout=30s&"
                + settings.replace("DIR", directory.toString()));
    builder.environment().put("PGSERVICEFILE", directory.resolve("services").toString());
    if (variable != null) {
      String[] parts = variable.split("=", 2);
      builder.environment().put(parts[0], parts[1]);
    }
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    process.waitFor();
    return output;
  }
}
