package io.agentsync.use;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.agentsync.AgentSynchronizer;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.Logger;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;

/** The SDK as a module. */
@Timeout(120)
class ModuleTest {

  private static final String PROGRAM =
      """
      package demo;

      import io.agentsync.Agent;
      import io.agentsync.AgentSynchronizer;
      import java.nio.file.Path;

      public class Main {
        record Part(int pages) {}

        public static void main(String[] args) throws Exception {
          try (AgentSynchronizer sync = AgentSynchronizer.open(Path.of(args[0]));
              Agent agent = sync.agent("a").with("a").join()) {
            Part part = agent.at("p").exchange(new Part(7), Part.class).get("a");
            System.out.print(part.pages() + " pages");
          }
        }
      }
      """;

  @TempDir private Path directory;
  private String modules = "";

  @BeforeEach
  void findModules() {
    modules =
        Stream.concat(
                Stream.of(directory.resolve("classes")),
                Stream.of(
                        AgentSynchronizer.class,
                        JsonFormat.class,
                        JsonFactory.class,
                        JsonMapper.class,
                        Logger.class,
                        NullMarked.class)
                    .map(ModuleTest::place))
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));
  }

  @Tag("full-size-only")
  @Test
  void aModularProgramRuns_alsoInARuntimeOfItsOwn() throws Exception {
    compileProgram("opens demo;");
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    assertThat(outputOf(java.toString(), "--module-path", modules, "-m", "demo/demo.Main", store()))
        .endsWith("7 pages");

    Path runtime = directory.resolve("runtime");
    run("jlink", "--module-path", modules, "--add-modules", "demo", "--output", runtime.toString());
    assertThat(outputOf(runtime.resolve("bin/java").toString(), "-m", "demo/demo.Main", store()))
        .endsWith("7 pages");
  }

  @Tag("needs-time")
  @ParameterizedTest
  @CsvSource({"'', cannot be written", "opens demo to io.agentsync;, cannot be read"})
  void aPackageThatIsNotOpenIsReportedWithALineThatFixesIt(String opens, String failure)
      throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String[] command = {java, "--module-path", modules, "-m", "demo/demo.Main", store()};
    compileProgram(opens);
    Process refused = new ProcessBuilder(command).redirectErrorStream(true).start();
    String error = new String(refused.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(error).contains("payload of agent a", failure, "module-info.java");

    compileProgram(error.replaceFirst("(?s).*?Add the line `(.*?)`.*", "$1"));

    assertThat(outputOf(command)).endsWith("7 pages");
  }

  private void compileProgram(String opens) throws IOException {
    Path sources = Files.createDirectories(directory.resolve("sources").resolve("demo"));
    Path main = Files.writeString(sources.resolve("Main.java"), PROGRAM);
    Path descriptor =
        Files.writeString(
            directory.resolve("sources").resolve("module-info.java"),
            "module demo { requires io.agentsync; %s }".formatted(opens));
    String classes = directory.resolve("classes").toString();
    run("javac", "-d", classes, "-p", modules, descriptor.toString(), main.toString());
  }

  private String store() {
    return directory.resolve("store").toString();
  }

  private static void run(String tool, String... arguments) {
    int code = ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments);
    assertThat(code).as(tool).isZero();
  }

  private static String outputOf(String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  private static Path place(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new AssertionError(e);
    }
  }
}
