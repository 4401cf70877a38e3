package io.agentsync.cli.platform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Checkout;
import io.agentsync.cli.testing.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code scripts/check} with programs that replay the output of Maven and of its steps. */
@Tag("needs-time")
class CheckScriptTest {

  private static final String PASSING =
      """
      Apache Maven 3.8.7
      Java version: 17.0.15, vendor: Debian, runtime: /opt/jdk
      [INFO] --------------------< io.agentsync:agent-sync-sdk >---------------------
      [INFO] -----------------< io.agentsync:agent-sync-any-other >------------------
      SLF4J(W): No SLF4J providers were found.
      [INFO] Tests run: 7, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 1 s -- in a.OneIT
      [WARNING] Tests run: 2, Failures: 0, Errors: 0, Skipped: 2, Time elapsed: 0 s -- in a.LiveTest
      [INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: 2
      [INFO] Tests run: 7, Failures: 0, Errors: 0, Skipped: 0
      """;

  @TempDir Path root;

  @BeforeEach
  void copyTheScript() throws IOException {
    program("scripts/check", Files.readString(Page.ROOT.resolve("scripts/check")));
    replay("scripts/sync-diag", root + "\n", 0);
  }

  @Test
  void stepsAreNamed_andOnlyThisRunIsCounted() throws Exception {
    replayMaven(PASSING, 0);
    replay("bin/test-sdk", PASSING.substring(0, PASSING.indexOf("SLF4J")), 0);
    check(0);

    assertThat(check(0, "-Dtest=a b").replaceAll("(took|time:) (\\d+m)?\\d+s", "$1 5s"))
        .isEqualTo(
            """
            Running the quick tests. For the others, see: scripts/check --help
            Checking quick
              with -Dagentsync.seed=1
              Java 17.0.15 in /opt/jdk
              sdk
              any-other
              took 5s
            Slowest test classes:
                  1s  a.OneIT
            Total time: 5s
            Skipped: LiveTest(2)
            7 passed, 0 failed, 2 skipped
            """);
    assertThat(root.resolve("check.log")).content().contains(PASSING);
    assertThat(root.resolve("bin/build.arguments")).content().endsWith("\n-Dtest=a b\n");
  }

  @Test
  void aFailedTestIsShownWhole_evenIfMavenIgnoresIt() throws Exception {
    String failure =
        """
        [ERROR] a.TwoTest.fails -- Time elapsed: 0.007 s <<< FAILURE!
        java.lang.AssertionError: one

        [INFO] two
        \tat a.TwoTest.fails(TwoTest.java:20)
        Caused by: java.lang.IllegalStateException: deep
        \t... 1 more
        """;
    String total = "[INFO] Results:\n[ERROR] Tests run: 3, Failures: 1, Errors: 1, Skipped: 0\n";
    for (int code : List.of(0, 1)) {
      replayMaven(PASSING + failure + "SLF4J(W): noise\n" + total, code);

      assertThat(check(code))
          .contains(failure, "check.log", "\nFAILED")
          .doesNotContain("SLF4J")
          .endsWith(": 8 passed, 2 failed, 2 skipped\n");
    }
  }

  @Test
  void aFailedTestOfTheSdkFailsTheQuickCheck() throws Exception {
    replayMaven(PASSING, 0);
    replay("bin/test-sdk", "[ERROR] Tests run: 3, Failures: 1, Errors: 0, Skipped: 0\n", 1);

    assertThat(check(1)).contains("FAILED at quick").endsWith(": 9 passed, 1 failed, 2 skipped\n");
  }

  @Test
  void theSummaryNamesAFailedTest() throws Exception {
    String failure =
        """
        [ERROR] io.agentsync.TwoTest.fails(String)[2] -- Time elapsed: 0.007 s <<< ERROR!
        java.io.IOException: one
        \tat io.agentsync.TwoTest.fails(TwoTest.java:20)
        """;
    replayMaven(PASSING + failure, 1);

    assertThat(check(1))
        .containsSubsequence(
            "Total time:", "Failed: TwoTest.fails(String)[2]\n  java.io.IOException: one\nSkipped");
  }

  @Test
  void aFailedBuildWithoutFailedTestsIsNoSuccess() throws Exception {
    String failure =
        """
        [WARNING] /a/One.java:[3,9] [UnusedVariable] The local variable 'x' is never read.
          Did you mean to remove this line?
        [ERROR] /a/One.java: warnings found and -Werror specified
        """;
    replayMaven(PASSING + failure, 1);

    assertThat(check(1, "--all"))
        .contains(failure)
        .endsWith("\nFAILED at lint; no further steps were run: 7 passed, 0 failed, 2 skipped\n");
  }

  @Test
  void laterStepsSayWhatTheyLeaveOut_keepTheirExitCode_andCountNoTestTwice() throws Exception {
    letAllStepsPass();
    replay("scripts/check-packages", "check-packages: skipped because npm is not installed\n", 0);
    replay(
        "scripts/check-clients",
        """
        [INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 9 s -- in a.LiveTest
        [INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: 0
        """,
        0);
    replay("scripts/check-windows", "check-windows: skipped because Wine is missing\n", 0);
    replay("scripts/release", "release: no section\n", 3);

    assertThat(check(3, "--all"))
        .contains(
            "Checking packages\n  skipped because npm is not installed\n",
            "Checking windows\n  skipped because Wine is missing\n",
            "release: no section")
        .endsWith(
            "\nFAILED at release; no further steps were run: 9 passed, 0 failed, 0 skipped\n");

    replay("scripts/release", "", 0);
    replay("bin/java", "the cost\n", 0);
    assertThat(check(0, "--all"))
        .contains("  the cost\n")
        .endsWith("\n9 passed, 0 failed, 0 skipped\n");
  }

  @Test
  void aStrictCheckFailsIfAStepLeavesSomethingOut() throws Exception {
    letAllStepsPass();
    replay(
        "scripts/check-clients", "check-clients: skipped codex, which npm could not install\n", 0);

    assertThat(check(1, "--all", "--strict")).contains("skipped codex", "FAILED at clients");
  }

  @Test
  void theSlowestClassComesFirstWithTheTimeOfAllItsRuns() throws Exception {
    String line = "[INFO] Tests run: 1, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: ";
    String twice = line + "50.4 s -- in io.agentsync.TwiceTest\n";
    replayMaven(twice + line + "59.0 s -- in io.agentsync.OnceTest\n" + twice, 0);

    assertThat(check(0)).contains("classes:\n   1m41s  TwiceTest\n     59s  OnceTest\n");
  }

  @Test
  void theQuickCheckRunsNoLinter_andDeletesNoClasses() throws Exception {
    replayMaven(PASSING, 0);
    program("sdk/target/classes/A.class", "");

    check(0);

    assertThat(root.resolve("bin/build.arguments")).content().contains("-DskipChecks");
    assertThat(root.resolve("sdk/target/classes/A.class")).exists();
  }

  @Test
  void theLintersReuseNoClasses() throws Exception {
    replayMaven("", 0);
    program("sdk/target/classes/A.class", "");
    program("engines/testkit/target/classes/A.class", "");

    check(0, "lint");

    assertThat(root.resolve("sdk/target/classes/A.class")).doesNotExist();
    assertThat(root.resolve("engines/testkit/target/classes/A.class")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "--ci, lint tests isolated packages",
    "--all, lint tests isolated packages slow torture soak clients windows jackson release speed",
    "full, slow torture soak",
    "platforms, build packages clients windows jackson",
    "slow windows, slow windows",
    "windows, build windows",
    "tests -pl sdk, tests"
  })
  void theArgumentsSelectTheGroups(String arguments, String groups) throws Exception {
    letAllStepsPass();

    assertThat(check(0, arguments.split(" ")).lines().filter(it -> it.startsWith("Checking ")))
        .map(line -> line.substring("Checking ".length()))
        .containsExactly(groups.split(" "));
  }

  @Test
  void theFullSizeGetsANewSeedEachTime() throws Exception {
    replayMaven("", 0);
    check(0, "slow");
    String first = Files.readString(root.resolve("bin/build.arguments"));

    check(0, "slow");

    assertThat(root.resolve("bin/build.arguments"))
        .content()
        .contains("-Dagentsync.torture=full")
        .isNotEqualTo(first);
  }

  @ParameterizedTest
  @CsvSource({"tests", "full"})
  void aGivenSeedIsUsedAndPrinted(String group) throws Exception {
    replayMaven("", 0);

    assertThat(check(0, group, "-Dagentsync.seed=7")).contains("with -Dagentsync.seed=7");
    assertThat(root.resolve("bin/build.arguments"))
        .content()
        .containsOnlyOnce("agentsync.seed")
        .contains("seed=7\n");
  }

  @Test
  void anUnknownGroupIsRefused() throws Exception {
    assertThat(check(2, "wine")).contains("no group named \"wine\"", " windows ");
  }

  @Test
  void noStepSeesTheCallersStoreOrJob() throws Exception {
    letAllStepsPass();
    program("scripts/check-packages", "#!/bin/sh\n! env | grep -E '^AGENT_SYNC_(STORE|JOB)='\n");

    assertThat(check(0, "packages")).contains("Checking packages").endsWith("All steps passed.\n");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void theTestsGetAUnicodeLocale() throws Exception {
    program("bin/mvn", "#!/bin/sh\necho \"locale $LC_ALL\"\n");

    check(0);

    assertThat(root.resolve("check.log")).content().contains("locale C.UTF-8");
  }

  @Test
  void ciFailsIfItCannotInstallWhatTheTestsNeed() throws Exception {
    program(".ci/run", Files.readString(Page.ROOT.resolve(".ci/run")));
    replay("bin/dpkg-query", "", 1);
    replay("bin/apt-get", "E: no network\n", 100);
    replay("scripts/check", "", 0);

    assertThat(run(".ci/run", 100)).contains("no network");
  }

  @Test
  void ciInstallsTheTranslationsOfDebian() throws Exception {
    assertThat(ciWithout("language-pack")).contains("libc-l10n");
  }

  @Test
  void ciInstallsOnlyWhatUbuntuHas() throws Exception {
    replay("bin/chromium", "", 0);

    assertThat(ciWithout("libc-l10n|chromium")).contains("language-pack-de-base");
  }

  private String ciWithout(String packages) throws Exception {
    program(".ci/run", Files.readString(Page.ROOT.resolve(".ci/run")));
    program("bin/apt-get", "#!/bin/sh\n! echo \"$*\" | grep -E '" + packages + "'\n");
    replay("bin/dpkg-query", "", 1);
    replay("bin/npm", "", 0);
    replay("scripts/check", "", 0);
    return run(".ci/run", 0, "slow");
  }

  private void letAllStepsPass() throws IOException {
    replay("bin/verify", PASSING, 0);
    program("bin/mvn", "#!/bin/sh\ncase $* in *,needs-idle-machine*) exec verify ;; esac\n");
    for (String step : List.of("check-packages", "check-clients", "check-windows", "release")) {
      replay("scripts/" + step, "", 0);
    }
    replay("bin/java", "", 0);
  }

  /** The quick check runs Maven twice, and one of the two builds only tests the SDK. */
  private void replayMaven(String output, int code) throws IOException {
    program(
        "bin/mvn",
        """
        #!/bin/sh
        case $* in
          *'-pl sdk test'*) exec test-sdk ;;
          *) exec build "$@" ;;
        esac
        """);
    replay("bin/test-sdk", "", 0);
    replay("bin/build", output, code);
  }

  private void replay(String name, String output, int code) throws IOException {
    String start = "#!/bin/sh\nprintf '%s\\n' \"$@\" >\"$0.arguments\"\n";
    program(name, start + "cat <<'END'\n" + output + "END\nexit " + code + "\n");
  }

  private void program(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    Checkout.makeExecutable(Files.writeString(file, text));
  }

  private String check(int code, String... arguments) throws Exception {
    return run("scripts/check", code, arguments);
  }

  private String run(String script, int code, String... arguments) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(root.resolve(script).toString());
    builder.command().addAll(List.of(arguments));
    builder.environment().put("PATH", root.resolve("bin") + ":" + System.getenv("PATH"));
    builder.environment().put("LC_ALL", "C");
    builder.environment().put("AGENT_SYNC_STORE", "mine");
    builder.environment().put("AGENT_SYNC_JOB", "mine");
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(code);
    return output;
  }
}
