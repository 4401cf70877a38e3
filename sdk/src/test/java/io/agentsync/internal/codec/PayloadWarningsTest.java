package io.agentsync.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.session.PrintedWarnings;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Needs a process of its own, because the tests have no logger. */
class PayloadWarningsTest {

  private static List<String> warnings;

  @BeforeAll
  static void sendPayloads() throws Exception {
    Process program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dslf4j.provider=" + PrintedWarnings.class.getName(),
                "-cp",
                System.getProperty("java.class.path"),
                ForeignPayloads.class.getName())
            .redirectErrorStream(true)
            .start();
    String output = new String(program.getInputStream().readAllBytes(), UTF_8);
    assertThat(program.waitFor()).as(output).isZero();
    warnings = output.lines().filter(line -> line.startsWith("WARN")).toList();
  }

  @Test
  void oneWarningNamesTheFieldsThatAClassCannotSet() {
    assertThat(about("Basket")).singleElement().asString().contains(": items. ");
  }

  @Test
  void eachFieldThatMayBelongToASubclassGetsAWarning() {
    assertThat(about("Animal"))
        .satisfiesExactly(
            dog -> assertThat(dog).contains(": breed. "),
            cat -> assertThat(cat).contains(": lives. "));
  }

  @ParameterizedTest
  @CsvSource({"Converted, @JsonDeserialize"})
  void oneWarningNamesTheIgnoredAnnotationsOfJackson2(String type, String annotations) {
    assertThat(about(type)).singleElement().asString().contains("'s " + annotations + ", ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Part | count | count as Integer",
        "Primitives | z, b, c, s, i, l, f, d | z as Boolean, b as Byte, c as Character"
      })
  void missingPrimitivesGetOneWarningUnlessTheyAreRefused(
      String type, String fields, String advice) {
    assertThat(about(type))
        .hasSize(JacksonVersion.refusesMissingPrimitives() ? 0 : 1)
        .allSatisfy(it -> assertThat(it).contains(": " + fields + ". ", advice));
  }

  @Test
  void aClassThatLosesNothingByAccidentGetsNoWarning() {
    assertThat(warnings).noneMatch(it -> it.contains("$Fine") || it.contains("java.lang."));
  }

  private static List<String> about(String type) {
    return warnings.stream().filter(it -> it.matches(".*\\$" + type + "\\b.*")).toList();
  }
}
