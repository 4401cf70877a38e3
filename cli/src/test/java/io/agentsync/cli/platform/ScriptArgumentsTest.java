package io.agentsync.cli.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Checkout;
import io.agentsync.cli.testing.Page;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every script of the checkout reads its arguments before it does anything. Each one runs alone in
 * an empty directory, without the programs that could build or install something.
 */
@DisabledOnOs(OS.WINDOWS)
class ScriptArgumentsTest {

  private static final List<String> HARMLESS = List.of("cat", "dirname", "readlink", "sed");

  private record Outcome(int code, String out, String err) {}

  @TempDir private Path checkout;
  @TempDir private Path scratch;

  static Stream<Arguments> requestsForHelp() throws IOException {
    return withEach("--help", "-h");
  }

  static Stream<Arguments> unknownArguments() throws IOException {
    // Any word is a directory to install in.
    return withEach("--nonsense", "nonsense")
        .filter(it -> !List.of(it.get()).equals(List.of("scripts/install", "nonsense")));
  }

  @ParameterizedTest
  @MethodSource("requestsForHelp")
  void helpIsPrinted_andNothingElseHappens(String script, String option) throws Exception {
    Outcome outcome = run(script, option);

    assertThat(outcome.err()).isEmpty();
    assertThat(outcome.out()).contains(script);
    assertThat(outcome.code()).isZero();
    assertThat(files(checkout)).containsExactly(checkout.resolve(script));
  }

  @ParameterizedTest
  @MethodSource("unknownArguments")
  void anUnknownArgumentIsNamed_andNothingElseHappens(String script, String argument)
      throws Exception {
    Outcome outcome = run(script, argument);

    assertThat(outcome.err().lines().findFirst().orElse("")).contains(argument);
    assertThat(outcome.out()).isEmpty();
    assertThat(outcome.code()).isEqualTo(2);
    assertThat(files(checkout)).containsExactly(checkout.resolve(script));
  }

  private static Stream<Arguments> withEach(String... arguments) throws IOException {
    List<String> scripts = new ArrayList<>();
    for (String directory : List.of("scripts", ".ci")) {
      for (Path file : files(Page.ROOT.resolve(directory))) {
        if (Files.isExecutable(file) && Files.readString(file).startsWith("#!")) {
          scripts.add(Page.ROOT.relativize(file).toString());
        }
      }
    }
    // The launcher passes its arguments to the tool.
    assertThat(scripts.remove("scripts/sync-diag")).isTrue();
    return scripts.stream()
        .flatMap(script -> Stream.of(arguments).map(argument -> Arguments.of(script, argument)));
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private Outcome run(String script, String argument) throws Exception {
    Path copy = checkout.resolve(script);
    Files.createDirectories(copy.getParent());
    Checkout.makeExecutable(Files.copy(Page.ROOT.resolve(script), copy));
    Path bin = Files.createDirectory(scratch.resolve("bin"));
    for (String program : HARMLESS) {
      String wrapper = "#!/bin/sh\nexec '%s' \"$@\"\n".formatted(onPath(program));
      Checkout.makeExecutable(Files.writeString(bin.resolve(program), wrapper));
    }
    Path out = scratch.resolve("out");
    Path err = scratch.resolve("err");
    ProcessBuilder builder =
        new ProcessBuilder(onPath("bash").toString(), script, argument)
            .directory(checkout.toFile())
            .redirectInput(new File("/dev/null"))
            .redirectOutput(out.toFile())
            .redirectError(err.toFile());
    builder.environment().clear();
    builder.environment().put("PATH", bin.toString());
    builder.environment().put("HOME", checkout.toString());
    return new Outcome(builder.start().waitFor(), Files.readString(out), Files.readString(err));
  }

  private static Path onPath(String program) {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
        .map(directory -> Path.of(directory, program).toAbsolutePath())
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow();
  }
}
