package io.agentsync.internal.naming;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.naming.GeneratedInputs.Sample;
import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code -Dagentsync.otherJdk=DIRECTORY}, the second JVM is of that JDK. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The inputs include paths that are not Unicode.")
@Tag("needs-time")
class InputDigestPropertyTest {

  private static final long SEED = 20_240_229;
  private static final int COUNT = 2_000;

  /** Prints the digests. */
  static final class OtherJvm {
    private OtherJvm() {}

    public static void main(String[] args) throws Exception {
      for (Sample sample : GeneratedInputs.of(SEED, COUNT)) {
        System.out.println(InputDigest.of(sample.input()).text());
      }
    }
  }

  @Test
  void differentInputsNeverShareADigest() throws Exception {
    Map<String, String> meanings = new HashMap<>();
    for (Sample sample : GeneratedInputs.of(SEED, 4 * COUNT)) {
      String digest = InputDigest.of(sample.input()).text();

      assertThat(meanings.computeIfAbsent(digest, any -> sample.meaning()))
          .isEqualTo(sample.meaning());
    }
    assertThat(meanings).hasSizeGreaterThan(COUNT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"C", "C.UTF-8"})
  void anInputHasTheSameDigestInAnotherJvm(String locale) throws Exception {
    String jdk = System.getProperty("agentsync.otherJdk", System.getProperty("java.home"));
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(jdk, "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            OtherJvm.class.getName());
    builder.environment().put("LC_ALL", locale);
    Process other = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    List<String> there;
    try (BufferedReader output = other.inputReader()) {
      there = output.lines().toList();
    }
    assertThat(other.waitFor()).isZero();

    List<String> unstable = new ArrayList<>();
    List<Sample> samples = GeneratedInputs.of(SEED, COUNT);
    for (int i = 0; i < COUNT; i++) {
      if (!InputDigest.of(samples.get(i).input()).text().equals(there.get(i))) {
        unstable.add(samples.get(i).meaning());
      }
    }
    assertThat(unstable).isEmpty();
  }
}
