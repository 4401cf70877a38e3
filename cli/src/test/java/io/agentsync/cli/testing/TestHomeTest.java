package io.agentsync.cli.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.StoreLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Guards the settings with which the parent POM keeps all tests out of the developer's home. */
@DisabledOnOs(OS.WINDOWS)
class TestHomeTest {

  private static final Path HOME = Path.of("target/test-home").toAbsolutePath();
  private static final Path STORE = Path.of(".local/state/agent-sync");

  @Test
  void theTestsHaveTheirOwnHome() {
    assertThat(System.getProperty("user.home")).isEqualTo(HOME.toString());
  }

  @Test
  void processesInheritThatHome() {
    TestHome.variables(HOME)
        .forEach((name, value) -> assertThat(System.getenv(name)).as(name).isEqualTo(value));
  }

  @Test
  void aChildJvmIgnoresTheStoreOfItsAccount(@TempDir Path account) throws Exception {
    Files.createDirectories(account.resolve(STORE).resolve("settings"));
    List<String> command = Tool.java(DefaultStore.class.getName());
    command.set(command.indexOf(TestHome.JAVA_OPTION), "-Duser.home=" + account);

    assertThat(storeOf(new ProcessBuilder(command))).isEqualTo(HOME.resolve(STORE));
  }

  @Test
  void aChildJvmWithoutVariablesKeepsTheHomeOfTheTests() throws Exception {
    ProcessBuilder child = new ProcessBuilder(Tool.java(DefaultStore.class.getName()));
    child.environment().keySet().retainAll(List.of("LANG", "LC_ALL", "LC_CTYPE"));

    assertThat(storeOf(child)).isEqualTo(HOME.resolve(STORE));
  }

  /** Reads the POM, so that it also fails in a shell that has not exported them. */
  @Test
  void theVariablesThatTheReadmeExportsAreHidden() throws IOException {
    String pom = Files.readString(Page.ROOT.resolve("pom.xml"));
    List<String> exported =
        Files.readAllLines(Page.ROOT.resolve("README.md")).stream()
            .filter(line -> line.startsWith("$ export "))
            .flatMap(line -> Pattern.compile(" (\\w+)=").matcher(line).results())
            .map(match -> match.group(1))
            .filter(name -> !name.equals("PATH"))
            .toList();

    assertThat(exported)
        .isNotEmpty()
        .allMatch(name -> pom.contains("<name>" + name + "</name>"), "excluded in the POM")
        .allMatch(name -> System.getenv(name) == null, "not set");
  }

  private static Path storeOf(ProcessBuilder builder) throws Exception {
    Process child = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String output = new String(child.getInputStream().readAllBytes(), UTF_8);
    assertThat(child.waitFor()).isZero();
    return Path.of(output);
  }

  /** Prints the location of the default store, without opening it. */
  public static final class DefaultStore {
    private DefaultStore() {}

    public static void main(String[] args) {
      System.out.print(
          StoreLocation.find(Optional.empty(), System.getenv(), Path.of("/")).location());
    }
  }
}
