package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of an agent's role, capabilities and metadata when it is registered again. */
class RegistrationUpdateTest {
  @TempDir Path store;

  private Ran run(String call) {
    return Tool.on(store).run(call.split(" ", -1));
  }

  @BeforeEach
  void register() {
    run("register w --role builder --capability gpu,ssd --meta zone=a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-o table", "-o plain", "-o json", "-q"})
  void whatIsDroppedIsNamed(String format) {
    Ran ran = run("register w --capability ssd " + format);
    assertThat(ran.out() + ran.err())
        .containsOnlyOnce("the role \"builder\", the capability gpu and the metadata zone");
  }

  @Test
  void jsonListsWhatIsDropped() {
    assertThat(run("register w --capability ssd --json").json().at("/dropped"))
        .hasToString(
            "{\"role\":\"builder\",\"capabilities\":[\"gpu\"],\"metadataKeys\":[\"zone\"]}");
  }

  @Test
  void aReplacedValueIsNotCalledDropped() {
    assertThat(run("register w --role tester --capability gpu,ssd --meta zone=b").out())
        .endsWith("Updated w" + System.lineSeparator());
  }

  @ParameterizedTest
  @DisabledOnOs(OS.WINDOWS)
  @ValueSource(strings = {"exec w", "exec w --deliver-to g"})
  void execReplacesTheCapabilities(String exec) {
    assertThat(run(exec + " --capability ssd,tpu false").err())
        .contains("dropped the capability gpu.");
    assertThat(run("registry --capability tpu -o plain").out()).startsWith("w\t");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void theRegistryCanBeFilteredByLiveness() {
    run("exec gone --deliver-to g --capability gpu false");
    assertThat(run("registry --capability gpu --liveness alive -o plain").out())
        .hasLineCount(1)
        .startsWith("w\t");
    assertThat(run("registry --liveness dead,suspect -o plain").out())
        .hasLineCount(1)
        .startsWith("gone\t");
  }
}
