package io.agentsync.cli;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the sources easy to find one's way in. */
class SourcesTest {

  @Test
  void noClassNameIsUsedTwice() throws IOException {
    Map<String, Long> uses =
        sources("sdk", "engines/postgresql", "engines/zookeeper", "cli").stream()
            .map(SourcesTest::className)
            .filter(name -> !name.equals("package-info"))
            .collect(groupingBy(Function.identity(), counting()));
    uses.values().removeIf(count -> count == 1);
    assertThat(uses).isEmpty();
  }

  @Test
  void theArchitectureNamesClassesThatExist() throws IOException {
    Set<String> known =
        sources(
                "sdk",
                "engines/testkit",
                "engines/postgresql",
                "engines/zookeeper",
                "cli",
                "benchmark")
            .stream()
            .map(SourcesTest::className)
            .collect(Collectors.toSet());
    List<String> members = readingPath().stream().map(Member::name).toList();
    List<String> named =
        Page.of("ARCHITECTURE.md").spans().stream()
            .filter(span -> span.matches("([a-z]+\\.)*([A-Z][a-z]+)+"))
            .map(span -> span.substring(span.lastIndexOf('.') + 1))
            .filter(name -> !name.equals("ArchitectureTest") && !members.contains(name))
            .toList();
    assertThat(named).isNotEmpty().isSubsetOf(known);
  }

  @Test
  void theReadingPathNamesMembersThatExist() throws IOException {
    List<Member> members = readingPath();
    assertThat(members).isNotEmpty();
    for (Member each : members) {
      Pattern declaration = Pattern.compile("(?m)^  \\w.* " + each.name() + "[(< ]");
      assertThat(declaration.matcher(Files.readString(each.source())).find())
          .as("%s", each)
          .isTrue();
    }
  }

  private record Member(Path source, String name) {}

  /** Returns what the column "Read" names, each with the file that its row links to. */
  private static List<Member> readingPath() throws IOException {
    return Pattern.compile("(?m)^\\| \\[`\\w+`]\\((\\S+\\.java)\\) \\| ([^|]+)")
        .matcher(Files.readString(Page.ROOT.resolve("ARCHITECTURE.md")))
        .results()
        .flatMap(row ->
            Pattern.compile("`(\\w+)`")
                .matcher(row.group(2))
                .results()
                .map(it -> new Member(Page.ROOT.resolve(row.group(1)), it.group(1))))
        .toList();
  }

  @Test
  void theArchitectureListsEveryInternalPackage() throws IOException {
    try (Stream<Path> entries =
        Files.list(Page.ROOT.resolve("sdk/src/main/java/io/agentsync/internal"))) {
      List<String> packages = entries.map(it -> it.getFileName().toString()).toList();
      List<String> rows = Files.readAllLines(Page.ROOT.resolve("ARCHITECTURE.md"));
      assertThat(packages)
          .allMatch(name -> rows.stream().anyMatch(it -> it.matches("\\| [^|]*`" + name + "`.*")));
    }
  }

  @Test
  void theMapOfSyncpointNamesExactlyItsClasses() throws IOException {
    Path map =
        Page.ROOT.resolve("sdk/src/main/java/io/agentsync/internal/syncpoint/package-info.java");
    Set<String> named =
        Pattern.compile("\\{@code\\s[\\s*]*([A-Z]\\w+)}")
            .matcher(Files.readString(map))
            .results()
            .map(it -> it.group(1))
            .collect(Collectors.toSet());

    assertThat(named)
        .containsExactlyInAnyOrderElementsOf(
            sources("sdk").stream()
                .filter(it -> it.startsWith(map.getParent()) && !it.equals(map))
                .map(SourcesTest::className)
                .toList());
  }

  @Test
  void onlyTheMachinePackageKnowsTheOperatingSystem() throws IOException {
    Pattern knowledge = Pattern.compile("(?<![\\w.])/(proc|sys)\\b|\\bos\\.name\\b");
    // The benchmark runs only on Linux, and the test kit simulates other Linux machines.
    // ShellWord is part of the model, on which the machine package depends.
    Set<String> exempt =
        Set.of("Driver", "FanoutWorkload", "ResultsWorkload", "ShellWord", "TortureNetwork");
    List<Path> knowing = new ArrayList<>();
    for (Path file : sources(modules())) {
      String text = Files.readString(file);
      // The pattern is slow, so a plain search rules out most files first.
      if (!exempt.contains(className(file))
          && Stream.of("/proc", "/sys", "os.name").anyMatch(text::contains)
          && knowledge.matcher(text).find()) {
        knowing.add(file);
      }
    }
    Path machine = Page.ROOT.resolve("sdk/src/main/java/io/agentsync/internal/machine");
    assertThat(knowing).isNotEmpty().allMatch(file -> file.startsWith(machine));
  }

  /** A test with a misspelled tag would run in the wrong tier. */
  @Test
  void everyTagIsOneThatTheTiersKnow() throws IOException {
    Pattern tag = Pattern.compile("@(?:Arch)?Tag\\(\"(.+?)\"\\)");
    Set<String> tags = new TreeSet<>();
    for (Path file : javaFiles("src", modules())) {
      tag.matcher(Files.readString(file)).results().forEach(it -> tags.add(it.group(1)));
    }
    assertThat(tags)
        .containsExactlyInAnyOrder(
            "needs-time", "needs-idle-machine", "needs-special-program", "full-size-only", "soak");
  }

  /** Returns the directory of each module, relative to the checkout. */
  private static String[] modules() throws IOException {
    return Pattern.compile("<module>(.+)</module>")
        .matcher(Files.readString(Page.ROOT.resolve("pom.xml")))
        .results()
        .map(module -> module.group(1))
        .toArray(String[]::new);
  }

  private static List<Path> sources(String... modules) throws IOException {
    return javaFiles("src/main/java", modules);
  }

  private static List<Path> javaFiles(String directory, String... modules) throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String module : modules) {
      Path root = Page.ROOT.resolve(module).resolve(directory);
      if (Files.isDirectory(root)) {
        try (Stream<Path> files = Files.walk(root)) {
          files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
        }
      }
    }
    return sources;
  }

  private static String className(Path file) {
    return file.getFileName().toString().replace(".java", "");
  }
}
