package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.InvalidRequestException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseLocationTest {

  @TempDir Path home;

  private static DatabaseLocation parse(String rest) {
    return DatabaseLocation.parse(
        "postgresql://" + rest, Map.of("PGUSER", "usual", "PGHOST", "elsewhere", "PGPORT", "1"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          db/agents                  | db:5432/agents            | usual
          me@db:6543/agents/         | db:6543/agents            | me
          me%40org@[::1]/my%20db     | [::1]:5432/my+db          | me@org
          one:1,two/agents?user=a@b  | two:5432/agents           | a@b
          me@db/x?dbname=y&user=you  | db:5432/y                 | you
          ?host=db&port=7&dbname=y   | db:7/y                    | usual
          [::1]/agents?user=a@b      | [::1]:5432/agents         | a@b
          """)
  void serversDatabaseAndUserAreRead(String rest, String url, String user) {
    assertThat(parse(rest))
        .extracting(DatabaseLocationTest::lastUrl, DatabaseLocation::user)
        .containsExactly("jdbc:postgresql://" + url, user);
  }

  private static String lastUrl(DatabaseLocation location) {
    return location.url(location.servers().get(location.servers().size() - 1));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sslmode=require&channel_binding=require&options=endpoint%3Dep-1",
        "sslmode=require&supa=base-pooler.x",
        "pgbouncer=true&connection_limit=1",
        "sslmode=verify-full&sslrootcert=system&sslnegotiation=direct",
        "application_name=web&target_session_attrs=read-write&keepalives=1"
      })
  void theSettingsOfHostedServicesAreAccepted(String settings) {
    assertThat(parse("db/agents?" + settings).database()).isEqualTo("agents");
  }

  @ParameterizedTest
  @CsvSource({
    "db/a?connect_timeout=10,10",
    "db/a?connect_timeout=0,5",
    "'one,two/a?connect_timeout=10',30",
    "db/a?connect_timeout=10&connect-timeout=1h,3600"
  })
  void connectTimeoutIsInSecondsForEachServer(String rest, long seconds) {
    assertThat(parse(rest).connectTimeout()).hasSeconds(seconds);
  }

  private DatabaseLocation withService(String lines) throws IOException {
    Files.writeString(home.resolve(".pg_service.conf"), "[other]\nport=1\n[team]\n" + lines);
    return DatabaseLocation.parse("postgresql://?service=team", Map.of("HOME", home.toString()));
  }

  @Test
  void aServiceIsReadAsByPsql() throws IOException {
    DatabaseLocation location =
        withService(
            "# for psql\r\n host=::1\r\ndbname=a\nconnect_timeout=3\nchannel_binding=require\n\n[next]\nport=2");

    assertThat(lastUrl(location)).isEqualTo("jdbc:postgresql://[::1]:5432/a");
    assertThat(location.login()).containsEntry("channelBinding", "require");
  }

  @ParameterizedTest
  @CsvSource({"password = secret,line 4", "sslother=secret,sslother"})
  void aMistakeInAServiceIsNamed_withoutItsValue(String line, String named) {
    assertThatThrownBy(() -> withService(line))
        .hasMessageContaining(named)
        .hasMessageNotContaining("secret");
  }

  @ParameterizedTest
  @CsvSource({
    "db,database name is missing",
    "/agents,server address is missing or malformed",
    "db:99999/agents,server address is missing or malformed",
    "db/agents/more,not a well-formed",
    "db/agents?schema=Team,Team",
    "db/agents?schema=public,public",
    "db/agents?shema=team,shema",
    "db/agents?session-timeout=soon,duration",
    "db/agents?session-timeout=1s,shorter",
    "db/agents?sslmode=required,'sslmode is \"required\", but must be one of'",
    "db/agents?channel_binding=on,channel_binding",
    "db/agents?require_auth=scram,require_auth",
    "db/agents?connect_timeout=10s,number of seconds",
    "db/agents?target_session_attrs=standby,only with the primary",
    "db/agents?sslrootcert=system&sslmode=require,needs verify-full",
    "db/agents?sslnegotiation=direct,needs sslmode=require",
    "db/agents?sslmode=verify-ca&sslcrl=revoked.pem,revoked certificates",
    "db/agents?sslcertmode=require,sslcertmode",
    "/agents?host=/cloudsql/project:region:db,Unix socket",
    "db/agents?passfile=x,PGPASSFILE",
    "db/agents?service=unheard,unheard"
  })
  void aMistakeIsNamed(String rest, String named) {
    assertThatThrownBy(() -> parse(rest))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining(named);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "me:secret@db/a",
        "me:se/cret?secret@db/a",
        "me:1,secret@db/a",
        "me:12/secret@db/a",
        "me@org:secret@db/a",
        "db/a?password=secret",
        "127.0.0.1:1/a;pwd=secret",
        "db/a?SSLPassword=secret",
        "db/a?sslpass%77ord=secret",
        "db/a?password=secret$x",
        "db/a?password=secret "
      })
  void aPasswordIsRefused_andNotRepeated(String rest) {
    assertThatThrownBy(() -> parse(rest))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageNotContaining("cret");
  }

  @Test
  void settingsForPsqlAreNotTakenForADirectory() {
    assertThatThrownBy(() -> TestServer.open("host=db password=secret dbname=a"))
        .hasMessageContaining("postgresql://")
        .hasMessageNotContaining("secret");
  }

  @Test
  void aLocationAsAPathIsNotTakenForADirectory() {
    assertThatThrownBy(() -> AgentSynchronizer.open(Path.of("postgresql://db/agents")))
        .hasMessageContaining("as a string");
  }

  @ParameterizedTest
  @ValueSource(strings = {"jdbc:postgresql://db/agents"})
  void otherSpellingsAreToldTheRightOne(String location) {
    assertThatThrownBy(() -> TestServer.open(location)).hasMessageContaining("with postgresql://");
  }

  @ParameterizedTest
  @CsvSource({"prefer,false", "require,false", "verify-ca,true"})
  void onlyTheVerifyModesLookForARootCertificateOutsideHome(
      String mode, boolean found, @TempDir Path other) throws Exception {
    Files.createFile(Files.createDirectory(other.resolve(".postgresql")).resolve("root.crt"));
    String real = System.setProperty("user.home", other.toString());
    try {
      DatabaseLocation location =
          DatabaseLocation.parse(
              "postgresql://db/a?sslmode=" + mode,
              Map.of("HOME", other.resolve("home").toString()));

      assertThat(location.login().containsKey("sslrootcert")).isEqualTo(found);
    } finally {
      System.setProperty("user.home", real);
    }
  }
}
