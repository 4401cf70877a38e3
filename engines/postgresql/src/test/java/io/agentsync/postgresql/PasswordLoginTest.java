package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.StoreLocation;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ways to give a password, against a server that requires one. */
class PasswordLoginTest {

  private static final String PASSWORD = "hunter2@/#$x%&+ ü";

  private final TestServer server = TestServer.translated();
  private final String user = TestServer.newName();
  private final String location = server.location(user, user);

  @BeforeEach
  void requirePassword() throws IOException {
    server.sql("CREATE ROLE %1$s LOGIN; GRANT CREATE ON DATABASE postgres TO %1$s".formatted(user));
    setPassword(PASSWORD);
    synchronized (server) {
      Path rules = Path.of(server.sql("SHOW hba_file"));
      Files.writeString(
          rules, "host all " + user + " all scram-sha-256\n" + Files.readString(rules));
    }
    server.sql("SELECT pg_reload_conf()");
    TestServer.soon(() -> assertThat(failureAt(location)).isInstanceOf(StoreException.class));
  }

  private void setPassword(String password) {
    server.sql("ALTER ROLE %s PASSWORD '%s'".formatted(user, password));
  }

  private String url(String password) {
    return location.replace("postgresql:", "postgres:").replace("@", ":" + password + "@");
  }

  private static Throwable failureAt(String location) {
    try (AgentSynchronizer sync = AgentSynchronizer.open(location)) {
      return catchThrowable(InternalAccess.admin(sync)::locationExists);
    }
  }

  private static boolean meets(AgentSynchronizer sync) throws InterruptedException {
    return sync.meet("p", "a", Set.of("a")).success();
  }

  @ParameterizedTest
  @ValueSource(strings = {"raw", "encoded", "setting"})
  void aPasswordInTheLocationLogsIn_andIsNotPartOfTheLocation(String form)
      throws InterruptedException {
    String encoded = URLEncoder.encode(PASSWORD, StandardCharsets.UTF_8).replace("+", "%20");
    String url =
        Map.of("raw", url(PASSWORD), "encoded", url(encoded))
            .getOrDefault(form, location + "&password=" + PASSWORD);

    try (AgentSynchronizer sync = AgentSynchronizer.open(url)) {
      assertThat(meets(sync)).isTrue();
      assertThat(sync.location()).isEqualTo(location);
      assertThat(sync.checkUp().toString()).doesNotContain("hunter2");
    }
  }

  @Test
  void aLocationWithoutAPasswordGetsItFromTheVariable() throws InterruptedException {
    try (AgentSynchronizer sync =
        AgentSynchronizer.builder()
            .environment(Map.of(StoreLocation.VARIABLE, url(PASSWORD)))
            .store(location)
            .build()) {
      assertThat(meets(sync)).isTrue();
    }
  }

  @Test
  void aSupplierOverridesThePasswordInTheLocation() {
    try (SynchronizedAgentRegistry registry =
        SynchronizedAgentRegistry.open(url("stale"), () -> PASSWORD)) {
      assertThat(registry.registerAgent("a", "", List.of())).isNotNull();
    }
  }

  @Test
  void aWrongPasswordIsInNoPartOfTheFailure() {
    StringWriter trace = new StringWriter();
    failureAt(url("hunter3")).printStackTrace(new PrintWriter(trace));

    assertThat(trace.toString()).contains("password").doesNotContain("hunter3");
  }

  @Test
  void aWaitSurvivesARotationAndAReconnect() throws Exception {
    AtomicReference<String> token = new AtomicReference<>(PASSWORD);
    SyncOptions patient = SyncOptions.builder().timeout(Duration.ofMinutes(2)).build();
    Set<String> team = Set.of("a", "b");
    try (AgentSynchronizer first =
        AgentSynchronizer.builder().store(location).password(token::get).build()) {
      CompletableFuture<SyncResult> waiting = first.joinOrCreateSyncPoint("p", "a", team, patient);
      TestServer.soon(() -> assertThat(first.getSyncStatus("p")).isNotNull());

      setPassword("rotated");
      token.set("rotated");
      server.killConnections(user);

      try (AgentSynchronizer second = AgentSynchronizer.open(url("rotated"))) {
        assertThat(second.meet("p", "b", team, patient).success()).isTrue();
      }
      assertThat(waiting.get(1, TimeUnit.MINUTES).success()).isTrue();
    }
  }
}
