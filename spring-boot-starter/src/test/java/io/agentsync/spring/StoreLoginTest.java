package io.agentsync.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.InvalidRequestException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Which location and password the engine gets, and that the password is shown nowhere. */
class StoreLoginTest {

  private static final String STORE = "--agent-sync.store=postgres://me:hunter1@db/a";
  private static final String REUSE = "agent-sync.datasource.enabled=true ";

  private static ConfigurableApplicationContext start(Class<?> application, String... arguments) {
    return new SpringApplicationBuilder(application).web(WebApplicationType.NONE).run(arguments);
  }

  /** Opens the store without an application. A leading dot stands for spring.datasource. */
  private static void open(String properties) {
    Map<String, Object> values = new HashMap<>();
    for (String property : properties.split(" +", -1)) {
      String[] pair = property.replaceFirst("^\\.", "spring.datasource.").split("=", 2);
      values.put(pair[0], pair[1]);
    }
    var environment = new AbstractEnvironment() {};
    environment.getPropertySources().addFirst(new MapPropertySource("test", values));
    var builder = AgentSynchronizer.builder().environment(Map.of());
    StoreLogin.configure(
        builder,
        (String) values.get(StoreLogin.STORE),
        null,
        environment,
        new DefaultListableBeanFactory());
    builder.build().close();
  }

  @Test
  void thePasswordPropertyOverridesTheLocation() {
    start(Application.class, STORE, "--agent-sync.password=hunter2").close();

    assertThat(RecordingEngine.lastLocation).isEqualTo("postgresql://me@db/a");
    assertThat(RecordingEngine.lastPassword.get()).isEqualTo("hunter2");
  }

  @Test
  void anEmptyPasswordPropertyIsNotSet() {
    open("agent-sync.store=postgres://me:hunter1@db/a agent-sync.password=${UNSET:}");

    assertThat(RecordingEngine.lastPassword.get()).isEqualTo("hunter1");
  }

  @Test
  void aBeanOverridesThePropertyAndIsAskedEachTime() {
    start(WithTokens.class, STORE, "--agent-sync.password=hunter2").close();

    assertThat(List.of(RecordingEngine.lastPassword.get(), RecordingEngine.lastPassword.get()))
        .containsExactly("token1", "token2");
  }

  @Test
  void anApplicationCanReuseItsDataSource() {
    start(
            Application.class,
            "--agent-sync.datasource.enabled=true",
            "--agent-sync.datasource.schema=team",
            "--spring.datasource.url=jdbc:postgresql://db:6/a",
            "--spring.datasource.username=me",
            "--spring.datasource.password=hunter2")
        .close();

    assertThat(RecordingEngine.lastLocation).isEqualTo("postgresql://me@db:6/a?schema=team");
    assertThat(RecordingEngine.lastPassword.get()).isEqualTo("hunter2");
  }

  @Test
  void theDataSourceIsNotUsedUnlessAskedFor() {
    open("agent-sync.store=postgresql://one/a .url=jdbc:postgresql://two/b .password=hunter2");

    assertThat(RecordingEngine.lastLocation).isEqualTo("postgresql://one/a");
    assertThat(RecordingEngine.lastPassword.get()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          //db/a?ssl=true&currentSchema=x                 | db/a?sslmode=verify-full     | ''
          //db/a?ssl                                      | db/a?sslmode=verify-full     | ''
          //db/a?ssl=false                                | db/a                         | ''
          //db/a?ssl=true&sslmode=REQUIRE                 | db/a?sslmode=require         | ''
          //db/a?sslrootcert=/my+ca.crt&channelBinding=require | db/a?sslrootcert=/my%20ca.crt&channelBinding=require | ''
          //db/a .hikari.data-source-properties.sslmode=verify-ca | db/a?sslmode=verify-ca | ''
          //db/a?user=me%40org&password=p%26+w .password=x | me%40org@db/a               | p& w
          //db/a .password=x agent-sync.password=own      | db/a                         | own
          //one:1,[::1]:2/ .username=me                   | me@one:1,[::1]:2/me          | ''
          a                                               | localhost/a                  | ''
          //db/a agent-sync.store=postgres://db/a         | db/a                         | ''
          """)
  void aJdbcUrlIsTranslated(String url, String location, String password) {
    open(REUSE + ".url=jdbc:postgresql:" + url);

    assertThat(RecordingEngine.lastLocation).isEqualTo("postgresql://" + location);
    assertThat(RecordingEngine.lastPassword.get()).isEqualTo(password);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | .username=me                                       | is not set
          true  | .url=jdbc:mysql://db/a?password=hunter2            | jdbc:mysql:
          true  | .url=jdbc:postgresql://me:hunter2@db/a             | not of the form
          true  | .url=jdbc:postgresql://db/a?password=%hunter2      | %25
          true  | .url=jdbc:postgresql://db/a?sslpassword=hunter2    | sslpassword
          true  | .url=jdbc:postgresql:///a?socketFactory=x          | socketFactory
          true  | .url=jdbc:postgresql://db/a agent-sync.store=/a    | a different one
          false | agent-sync.datasource.schema=team                  | has no effect
          false | agent-sync.store=memory://a agent-sync.password=hunter2 | do not take one
          false | agent-sync.password=a${hunter2}b                   | placeholder
          false | agent-sync.password=${DB_PASSWORD}                 | DB_PASSWORD
          false | agent-sync.password=hunter2Ã¼                      | ISO 8859-1
          false | agent-sync.store=postgres://me:a${hunter2}@db/a    | placeholder
          """)
  void aMistakeIsNamed_withoutThePassword(boolean reuse, String properties, String named) {
    Throwable failure = catchThrowable(() -> open((reuse ? REUSE : "") + properties));

    assertThat(failure).isInstanceOf(InvalidRequestException.class).hasMessageContaining(named);
    StringWriter trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace));
    assertThat(trace.toString()).doesNotContain("hunter");
  }

  @Test
  void neitherTheActuatorNorThePropertiesShowAPassword() throws Exception {
    try (ConfigurableApplicationContext context =
        new SpringApplicationBuilder(Application.class)
            .run(
                STORE,
                "--agent-sync.password=hunter2",
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--management.endpoints.web.exposure.include=*",
                "--management.endpoint.health.show-details=always",
                "--management.endpoint.env.show-values=always",
                "--management.endpoint.configprops.show-values=always")) {
      assertThat(context.getBean(AgentSyncProperties.class).toString()).doesNotContain("hunter");
      String port = context.getEnvironment().getProperty("local.server.port");
      for (String endpoint : List.of("health", "env", "configprops")) {
        URI uri = URI.create("http://127.0.0.1:%s/actuator/%s".formatted(port, endpoint));
        HttpRequest request = HttpRequest.newBuilder(uri).build();
        assertThat(HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body())
            .contains("store")
            .doesNotContain("hunter");
      }
    }
  }

  @SpringBootConfiguration
  @EnableAutoConfiguration
  static class Application {}

  interface TokenService {
    String current();
  }

  @SpringBootConfiguration
  @EnableAutoConfiguration
  static class WithTokens {
    @Bean
    TokenService tokens() {
      AtomicInteger issued = new AtomicInteger();
      return () -> "token" + issued.incrementAndGet();
    }

    @Bean
    StorePassword storePassword(TokenService tokens) {
      return tokens::current;
    }
  }
}
