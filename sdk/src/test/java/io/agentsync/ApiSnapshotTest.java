package io.agentsync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.testing.PublicApi;
import io.agentsync.testing.Snapshot;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API of the library has only what users can call, and does not change unnoticed. */
public class ApiSnapshotTest {

  private static final Path CLASSES = Path.of("target/classes");
  private static final Pattern OWN_TYPE =
      Pattern.compile("io\\.agentsync[.a-z0-9]*\\.[A-Z][\\w$]*");

  @Test
  void theApiIsAsRecorded() throws Exception {
    Snapshot.check("api.txt", PublicApi.of(CLASSES));
  }

  @Test
  void usersCanSeeEveryTypeInASignature() throws Exception {
    Set<String> facts = PublicApi.of(CLASSES);

    // Each visible type's name is a fact of its own.
    assertThat(facts)
        .filteredOn(fact ->
            !OWN_TYPE.matcher(fact).results().map(MatchResult::group).allMatch(facts::contains))
        .isEmpty();
  }

  @Test
  void onlyTheInternalClassesAreHiddenFromTheJavadoc() throws IOException {
    List<String> hidden = new ArrayList<>();
    for (String module :
        List.of(
            "sdk",
            "spring-boot-starter",
            "engines/postgresql",
            "engines/zookeeper",
            "engines/testkit")) {
      Path sources = Path.of("..", module, "src/main/java");
      try (Stream<Path> files = Files.walk(sources)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          if (Files.readString(file).contains("@hidden")) {
            hidden.add(
                sources
                    .relativize(file)
                    .toString()
                    .replace(".java", "")
                    .replace(File.separatorChar, '.'));
          }
        }
      }
    }

    assertThat(hidden)
        .as("what users should not call must not be public")
        .containsExactlyInAnyOrderElementsOf(PublicApi.INTERNAL);
  }

  @Test
  void aFailureShowsTheDifference_andNamesTheScript(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("api.txt"), "gone\nkept\n");

    assertThatThrownBy(() -> Snapshot.compare(file, Set.of("kept", "new")))
        .hasMessageContainingAll("- gone\n+ new", "scripts/snapshots")
        .hasMessageNotContaining("kept");
  }

  @Test
  void theFactsHaveWhatSwitchesPatternsAndSubclassesDependOn() {
    assertThat(PublicApi.of(Color.class))
        .anyMatch(it -> it.endsWith("exactly the constants [RED, GREEN]"));
    assertThat(PublicApi.of(Point.class))
        .anyMatch(it -> it.endsWith("exactly the components [int x, int y]"));
    assertThat(PublicApi.of(Task.class))
        .anyMatch(it -> it.endsWith(": protected abstract void stop()"));
  }

  public enum Color {
    RED,
    GREEN
  }

  public record Point(int x, int y) {}

  public abstract static class Task {
    protected abstract void stop();
  }
}
