package io.agentsync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.agentsync.model.SyncOptions;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The library runs on SLF4J 1.7, which an application with Logback 1.2 has to keep. */
@Timeout(120)
@Tag("needs-time")
class OldSlf4jTest {

  private static final Path API = Path.of("target", "old-slf4j", "slf4j-api.jar");
  private static final Path BINDING = API.resolveSibling("slf4j-simple.jar");

  /** Lets a wait time out, which the library logs. */
  static final class Main {
    public static void main(String[] args) throws InterruptedException {
      try (AgentSynchronizer sync = AgentSynchronizer.open(args[0])) {
        SyncOptions options = SyncOptions.builder().timeout(Duration.ofSeconds(1)).build();
        System.out.println(sync.meet("p", "a", Set.of("a", "b"), options).outcome());
      }
    }

    private Main() {}
  }

  @Test
  void aFailedWaitIsLogged(@TempDir Path store) throws Exception {
    String classPath =
        Stream.concat(
                Stream.of(API.toString(), BINDING.toString()),
                Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                    .filter(it -> !Path.of(it).getFileName().toString().startsWith("slf4j-")))
            .collect(Collectors.joining(File.pathSeparator));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process process =
        new ProcessBuilder(java, "-cp", classPath, Main.class.getName(), store.toString())
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
          .containsPattern("WARN .*WaitCauses.* p#1 ended with TIMED_OUT")
          .endsWith("TIMED_OUT" + System.lineSeparator());
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void everyMethodThatTheLibraryCallsExistsThere() throws IOException {
    Set<String> old;
    try (JarFile jar = new JarFile(API.toFile())) {
      old =
          new ClassFileImporter()
              .importJar(jar).stream()
                  .flatMap(it -> it.getMethods().stream())
                  .map(it -> it.getFullName())
                  .collect(Collectors.toSet());
    }

    assertThat(
            new ClassFileImporter()
                    .withImportOption(new ImportOption.DoNotIncludeTests())
                    .importPackages("io.agentsync")
                    .stream()
                    .map(JavaClass::getMethodCallsFromSelf)
                    .flatMap(Set::stream)
                    .map(JavaMethodCall::getTarget)
                    .map(it -> it.getFullName())
                    .filter(it -> it.startsWith("org.slf4j.")))
        .isNotEmpty()
        .isSubsetOf(old);
  }
}
