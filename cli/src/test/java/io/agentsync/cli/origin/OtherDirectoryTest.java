package io.agentsync.cli.origin;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.origin.Project.Call;
import io.agentsync.cli.origin.Project.Kind;
import io.agentsync.cli.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two projects of one user that have the same job ID (JOB-16). */
@Tag("needs-time")
@DisabledOnOs(OS.WINDOWS)
@Timeout(120)
class OtherDirectoryTest {

  @TempDir Path directory;
  private Project project;

  @BeforeEach
  void useTheDefaultStore() throws IOException {
    project = new Project(directory);
    project.environment.remove("AGENT_SYNC_STORE");
    project.environment.put("XDG_STATE_HOME", directory.resolve("state").toString());
  }

  private Call in(String folder, Kind kind, String... options) throws IOException {
    Tool tool = project.tool().inDirectory(Files.createDirectories(directory.resolve(folder)));
    return project.stage(tool, kind, List.of("sh", "-c", project.counting("echo it")), options);
  }

  @ParameterizedTest
  @EnumSource
  void job16_aResultFromAnotherDirectoryStopsTheStage(Kind kind) throws IOException {
    in("acme", kind);

    Call call = in("zenith", kind);

    assertThat(call.code()).isEqualTo(2);
    assertThat(call.calls()).isEmpty();
    assertThat(call.err()).containsSubsequence("acme", "another job ID", "--changed keep");
  }

  @Test
  void theFirstProjectStillGetsItsResult() throws IOException {
    in("acme", Kind.STEP);
    in("zenith", Kind.STEP);

    Call call = in("acme", Kind.STEP);

    assertThat(call.out()).isEqualTo("it\n");
    assertThat(call.calls()).isEmpty();
  }

  @Test
  void keepMovesTheResults() throws IOException {
    in("old", Kind.FANOUT);

    assertThat(in("new", Kind.FANOUT, "--changed=keep").calls()).isEmpty();
    assertThat(in("new", Kind.FANOUT).code()).isZero();
    assertThat(in("old", Kind.FANOUT).code()).isEqualTo(2);
  }

  @Test
  void aLinkToTheDirectoryIsTheSameDirectory() throws IOException {
    in("acme", Kind.STEP);
    Files.createSymbolicLink(directory.resolve("link"), directory.resolve("acme"));

    assertThat(
            project
                .stage(
                    project.tool().inDirectory(directory.resolve("link")),
                    Kind.STEP,
                    List.of("sh", "-c", project.counting("echo it")))
                .code())
        .isZero();
  }

  @Test
  void aNamedStoreIsNotAffected() throws IOException {
    project.environment.put("AGENT_SYNC_STORE", directory.resolve("state/agent-sync").toString());
    in("acme", Kind.STEP);

    assertThat(in("zenith", Kind.STEP).code()).isZero();
  }

  private void createWorktrees(String main) throws IOException {
    project.write(main + "/.git/HEAD", "ref: refs/heads/main\n");
    project.write(main + "/.git/worktrees/feature/commondir", "../..\n");
    project.write("feature/.git", "gitdir: ../" + main + "/.git/worktrees/feature\n");
    Files.createDirectory(directory.resolve(main + "/.git/agent-sync"));
  }

  @ParameterizedTest
  @EnumSource
  void job16_aResultFromAnotherWorktreeStopsTheStage(Kind kind) throws IOException {
    createWorktrees("main");
    in("feature", kind);

    Call call = in("main", kind);

    assertThat(call.cost()).isEqualTo("2");
    assertThat(call.err()).contains("another worktree, feature");
  }

  @Test
  void aRepositoryMayBeMovedWithItsStore() throws IOException {
    createWorktrees("old");
    in("old", Kind.STEP);
    Files.move(directory.resolve("old"), directory.resolve("new"));

    assertThat(in("new", Kind.STEP).cost()).isEqualTo("0");
  }

  @Test
  void worktreesShareTheResultsOfAStoreThatTheyName() throws IOException {
    createWorktrees("main");
    project.environment.put("AGENT_SYNC_STORE", project.path("main/.git/agent-sync"));
    in("feature", Kind.STEP);

    assertThat(in("main", Kind.STEP).cost()).isEqualTo("0");
  }

  @Test
  void anotherDirectoryOfTheSameWorktreeDoesNotCount() throws IOException {
    project.write("repository/.git/HEAD", "ref: refs/heads/main\n");
    Path store = Files.createDirectory(directory.resolve("repository/.git/agent-sync"));
    in("repository/a", Kind.STEP);

    assertThat(in("repository/b", Kind.STEP).code()).isZero();
    assertThat(store).isNotEmptyDirectory();
  }
}
