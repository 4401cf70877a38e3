package io.agentsync.cli.origin;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.origin.Project.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What the mails and the counts of results say about a stage that has stopped (JOB-16). */
@Tag("needs-time")
@DisabledOnOs(OS.WINDOWS)
@Timeout(120)
class StopAlarmsTest {

  enum WayOut {
    KEEP,
    REPEAT,
    REDO,
    UNDO
  }

  @TempDir Path directory;
  private Project project;
  private List<String> command;

  @BeforeEach
  void createProject() throws IOException {
    project = new Project(directory);
    project.environment.put("XDG_STATE_HOME", directory.resolve("state").toString());
    command = List.of("sh", project.script("echo old"));
  }

  private int run(Kind kind, String... options) {
    int code = project.stage(kind, command, options).code();
    if (kind == Kind.EXEC) {
      project.gather("w");
    }
    return code;
  }

  private void stop(Kind kind) {
    assertThat(run(kind)).isZero();
    project.script("echo newer");
    assertThat(run(kind)).isEqualTo(2);
  }

  private void clear(Kind kind, WayOut way) {
    String[] options =
        switch (way) {
          case KEEP -> new String[] {"--changed=keep"};
          case REPEAT -> new String[] {"--changed=repeat"};
          case REDO -> {
            assertThat(project.tool().run("redo", "s").code()).isZero();
            yield new String[0];
          }
          case UNDO -> {
            project.script("echo old");
            yield new String[0];
          }
        };
    assertThat(run(kind, options)).isZero();
  }

  private String mail() {
    return project.tool().run("stats", "--changes").out();
  }

  static Stream<Arguments> waysOut() {
    return Stream.of(Kind.values())
        .flatMap(kind -> Stream.of(WayOut.values()).map(way -> Arguments.of(kind, way)));
  }

  @ParameterizedTest
  @MethodSource("waysOut")
  void aClearedStopSendsNoMail(Kind kind, WayOut way) {
    stop(kind);
    clear(kind, way);

    assertThat(mail()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void anOpenStopIsMailedWithItsWayOut_andGetsItsAllClear(Kind kind) {
    stop(kind);
    assertThat(mail()).contains("New: ", "ask.sh", "--changed");

    clear(kind, WayOut.KEEP);
    assertThat(mail()).contains("Resolved: ").doesNotContain("New: ");
  }

  @Test
  void soIsTheStopOfAWorkerWithoutALead() {
    project.exec("w", command);
    project.script("echo newer");
    project.exec("w", command);

    assertThat(mail()).contains("New: ", "ask.sh", "--changed");
  }

  @Test
  void aFailureBesideAClearedStopIsStillMailed() {
    project.exec("w", command);
    project.script("echo newer");
    project.exec("w", command);
    project.exec("v", List.of("false"));
    project.gather("v,w");

    project.exec("w", command, "--changed=keep");
    project.exec("v", List.of("echo", "fixed"));
    assertThat(project.gather("v,w").code()).isZero();

    assertThat(mail()).contains("exited with code 1", "which no longer counts");
  }

  @ParameterizedTest
  @EnumSource
  void aResultThatIsHeldBackCountsAsStored(Kind kind) {
    stop(kind);

    assertThat(project.tool().run("reopen").out())
        .contains("keeping 1 result.")
        .doesNotContain("No result");
  }
}
