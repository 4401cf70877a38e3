package io.agentsync.cli.platform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.Tool;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Most of the time of a short command goes into loading classes. Starting SLF4J alone takes a
 * twentieth of it, so the classes that {@code list} uses get their loggers only when they log.
 */
class StartupTest {

  @Test
  void listLoadsNoLibraryThatItDoesNotNeed(@TempDir Path store) throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open(store)) {
      sync.agent("a").with("a").run(me -> me.meet("draft"));
    }

    List<String> command = Tool.command(store, "list");
    command.add(1, "-verbose:class");
    Process list = new ProcessBuilder(command).redirectErrorStream(true).start();

    assertThat(new String(list.getInputStream().readAllBytes(), UTF_8).lines())
        .anyMatch(line -> line.contains("COMPLETED"))
        .anyMatch(line -> line.contains(" picocli.CommandLine "))
        .filteredOn(Pattern.compile(" (org\\.slf4j|java\\.sql|org\\.jline)\\.").asPredicate())
        .isEmpty();
  }

  @Test
  void aFirstMeetingLinksNoSwitchOverRecords(@TempDir Path store) throws Exception {
    List<String> command =
        Tool.command(store, "sync", "draft", "--job", "j", "--agent", "a", "--with", "a");
    command.add(1, "-verbose:class");
    Process sync = new ProcessBuilder(command).redirectErrorStream(true).start();

    assertThat(new String(sync.getInputStream().readAllBytes(), UTF_8).lines())
        .anyMatch(line -> line.contains(".SyncRecordCodec "))
        .noneMatch(line -> line.contains("RecordCodec$$TypeSwitch"));
    assertThat(sync.waitFor()).isZero();
  }
}
