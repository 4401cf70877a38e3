package io.agentsync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the code samples in the Javadoc of the public API. */
class JavadocSamplesTest {

  private static final Path SOURCES = Path.of("src/main/java/io/agentsync");
  private static final Pattern SAMPLE = Pattern.compile("(?s)<pre>\\{@code\n(.*?)\\}</pre>");

  /** Each sample becomes a method, and may use these imports, fields and methods. */
  private static final String PRELUDE =
      """
      import io.agentsync.*;
      import io.agentsync.model.*;
      import java.io.*;
      import java.lang.reflect.Type;
      import java.nio.file.*;
      import java.time.*;
      import java.util.*;
      import tools.jackson.databind.ObjectMapper;

      class Samples {
        AgentSynchronizer sync;
        Agent writer;
        SynchronizedAgent author, critic;
        java.io.BufferedReader stream;
        native boolean approved(Optional<SyncResult> review);
        native String work(String phase);
        native void workOnShare(String phase, Set<String> members);
      """;

  @Test
  @Tag("needs-time")
  void everySampleCompiles(@TempDir Path directory) throws IOException {
    List<String> samples = samplesIn(SOURCES);
    samples.addAll(samplesIn(SOURCES.resolve("model")));
    assertThat(samples).isNotEmpty();
    StringBuilder source = new StringBuilder(PRELUDE);
    for (int i = 0; i < samples.size(); i++) {
      source.append("void sample%d() throws Exception {%n%s}%n".formatted(i, samples.get(i)));
    }
    Path file = Files.writeString(directory.resolve("Samples.java"), source + "}");
    ByteArrayOutputStream errors = new ByteArrayOutputStream();

    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                errors,
                errors,
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path"),
                file.toString());

    assertThat(exitCode).as(errors.toString(StandardCharsets.UTF_8)).isZero();
  }

  private static List<String> samplesIn(Path directory) throws IOException {
    List<String> samples = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        SAMPLE
            .matcher(Files.readString(file))
            .results()
            .forEach(sample -> samples.add(sample.group(1).replaceAll("(?m)^ *\\*", "")));
      }
    }
    return samples;
  }
}
