package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A member of a team whose job another project has completed in the default store (JOB-17). */
@DisabledOnOs(OS.WINDOWS)
class OtherProjectTest {

  @TempDir Path home;

  private Ran member(String project, String... more) throws IOException {
    String[] call = {"phases", "p", "--job=j", "--agent=a", "--with=a"};
    return Tool.in(Map.of("XDG_STATE_HOME", home.toString()))
        .inDirectory(Files.createDirectories(home.resolve(project)))
        .run(Tool.plus(Tool.plus(call, more), "--until=test $AGENT_SYNC_ROUND -gt 1", "true"));
  }

  @Test
  void job17_theAdviceLetsAMovedProjectIn() throws IOException {
    member("old");

    Ran refused = member("new");

    assertThat(refused.code()).isEqualTo(2);
    assertThat(refused.err()).containsIgnoringWhitespaces("another job ID", "name the store");
    assertThat(member("new", "--store=" + home.resolve("agent-sync")).code()).isZero();
  }

  @Test
  void job17_theStoryShowsARefusalInACompletedJob() throws IOException {
    member("old");
    member("new");

    assertThat(Tool.on(home.resolve("agent-sync")).run("explain", "--job=j").out())
        .contains("completed in", "a was refused");
  }

  @Test
  void job17_aRepositorysStoreIsNotAffected() throws IOException {
    Files.createDirectories(home.resolve("repository/.git/agent-sync"));
    Files.writeString(home.resolve("repository/.git/HEAD"), "ref: refs/heads/main\n");
    member("repository/old");

    assertThat(member("repository/new").code()).isZero();
  }
}
