package io.agentsync.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Java examples of these pages are parts of tested sources. */
class PageSourcesTest {

  private static final Pattern BLOCK = Pattern.compile("(?s)```java tested\n(.*?)```");

  @ParameterizedTest
  @ValueSource(
      strings = {"spring-boot.md", "langchain4j.md", "postgresql.md", "reference/spring-boot.md"})
  void examplesAreTested(String page) throws IOException {
    List<String> examples =
        BLOCK
            .matcher(Files.readString(Path.of("../docs", page)))
            .results()
            .map(block -> withoutSpaces(block.group(1)))
            .toList();
    String sources = sources();
    assertThat(examples).isNotEmpty().allSatisfy(example -> assertThat(sources).contains(example));
  }

  private static String sources() throws IOException {
    StringBuilder all = new StringBuilder();
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        all.append(withoutSpaces(Files.readString(file)));
      }
    }
    return all.toString();
  }

  private static String withoutSpaces(String text) {
    return text.replaceAll("\\s", "");
  }
}
