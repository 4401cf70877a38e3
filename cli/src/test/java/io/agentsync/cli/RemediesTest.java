package io.agentsync.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.StoreLocation;
import io.agentsync.cli.testing.Modes;
import io.agentsync.cli.testing.Page;
import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.journal.Location;
import io.agentsync.model.Finding;
import io.agentsync.model.Moment;
import io.agentsync.model.Proposal;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.TimeSource;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;
import tools.jackson.databind.JsonNode;

/**
 * The commands in remedies, pasted into a shell, mean the store, run and ids that they are about.
 */
@Tag("needs-time")
class RemediesTest {

  private static final String RUN = "nightly:1";

  /** The rules with a remedy that is no command. */
  private static final Set<String> WITHOUT_COMMANDS =
      Set.of(
          "waits-for-you",
          "mismatched-sets",
          "duplicate-agents",
          "died-waiting",
          "damaged-records",
          "unreadable-registry",
          "unwritable-store",
          "forced-through",
          "excused-agents",
          "extended-deadline",
          "cleaned-up",
          "failed-workers",
          "unexpected-workers",
          "late-deliveries",
          "different-job",
          "canceled",
          "reopened");

  @TempDir private Path directory;
  private final List<CompletableFuture<SyncResult>> waiting = new ArrayList<>();

  @BeforeEach
  void makeShellKnowTheTool() throws IOException {
    Path tool = directory.resolve("sync-diag");
    Files.writeString(tool, "#!/bin/sh\nprintf '%s\\0' \"$@\"\n");
    assertThat(tool.toFile().setExecutable(true)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "plain",
        "two words, or three; four",
        "it's \"quoted\" \\ once",
        "-$HOME`date`$(date)*?[a]&|<>#!~",
        "100%d",
        "jörg 世界",
        "line\nfeed\tand\u001b[31m",
        "at the end\n"
      })
  void commandsQuoteAnyStoreName(String name) throws IOException {
    assumeThat(System.getProperty("sun.jnu.encoding")).isEqualTo("UTF-8");
    Path store = directory.resolve(name);
    String command =
        Text.syncDiag(Scope.NONE, "force", "p")
            .withStore(new StoreLocation(Location.of(store), true).absolute())
            .toString();

    assertThat(command).matches("[\\p{Print}\\p{IsAlphabetic}]+");
    List<String> words = commands(command).get(0);
    assertThat(words).hasSize(4).startsWith("--store").endsWith("force", "p");
    assertThat(Location.read(words.get(1), Map.of()).address()).isEqualTo(store.toString());
  }

  @Test
  void commandsNameStoreRunAndId() throws IOException {
    Path store = directory.resolve("it's a store, or; not");
    Set<String> codes = new HashSet<>(WITHOUT_COMMANDS);
    try (AgentSynchronizer gone = open(store, 0)) {
      gone.registry().registerAgent(id("dead"), "", Set.of());
    }
    try (AgentSynchronizer sync = open(store, 0)) {
      makeTrouble(sync);
      Map<String, Set<String>> remedies = new HashMap<>();
      for (int minutes : List.of(0, 9, 11)) {
        findings(store, minutes)
            .forEach(found ->
                remedies.computeIfAbsent(found.remedy(), its -> new HashSet<>()).add(found.code()));
      }
      for (String remedy : remedies.keySet()) {
        for (List<String> words : commands(remedy)) {
          assertMeant(words, store);
          codes.addAll(remedies.get(remedy));
        }
      }
    }
    assertThat(codes)
        .as("rules whose commands were run; name those without any in WITHOUT_COMMANDS")
        .containsExactlyInAnyOrderElementsOf(codesOnThePage());
  }

  @Test
  void aCopiedRemedyRepairsTheDiagnosedStore() throws Exception {
    Path here = directory.resolve("a line\nfeed");
    Path byDefault = directory.resolve("default");
    Tool tool = Tool.on(byDefault);
    try (TestStore meant = new TestStore(here);
        TestStore other = new TestStore(byDefault)) {
      meant.waiting("p");
      other.waiting("p");
      String remedy =
          tool.run("diagnose", "p", "--store", here.toString()).lines().stream()
              .filter(line -> line.contains("sync-diag "))
              .findFirst()
              .orElseThrow();

      assertThat(tool.run(commands(remedy).get(0).toArray(String[]::new)).code()).isZero();
      assertThat(meant.synchronizer().getSyncStatus("p").outcome()).contains(SyncOutcome.COMPLETED);
      assertThat(other.synchronizer().getSyncStatus("p").open()).isTrue();
    }
  }

  @Test
  void findingsOmitTheDefaultStore_causesNameAnyStore() {
    try (TestStore points = new TestStore(directory.resolve("store"))) {
      points.waiting("p");
      JsonNode found = Tool.on(directory.resolve("store")).run("diagnose", "p", "--json").json();
      assertThat(found.get("findings").get(0).get("remedy").asString())
          .endsWith("sync-diag excuse 'p#1' b");
      assertThat(found.get("causes").get(0).get("remedies").get(1).get("command").toString())
          .contains("\"--store\"");
    }
  }

  private static List<String> codesOnThePage() {
    return Page.of("docs/causes.md").prose().stream()
        .filter(line -> line.matches("\\| `[a-z].*"))
        .flatMap(row -> Stream.of(row.split("\\|", -1)[1].replaceAll("[` ]", "").split(",", -1)))
        .toList();
  }

  private static void assertMeant(List<String> words, Path store) {
    ParseResult tool =
        Modes.tool()
            .parseArgs(ArgumentRewriter.rewrite(Modes.tool(), words).toArray(String[]::new));
    ParseResult mode = tool.subcommand();
    Optional<String> named = tool.matchedOptionValue("--store", Optional.empty());
    assertThat(named.map(Path::of)).contains(store);
    assertThat(mode.matchedOptionValue("--run", Optional.empty())).contains(RUN);
    assertThat(mode.matchedPositionals().stream().map(PositionalParamSpec::stringValues))
        .allSatisfy(values -> assertThat(values).allMatch(value -> isOurs(value)));
  }

  /** Creates agents that wait for each other, and for agents that are gone. */
  private void makeTrouble(AgentSynchronizer sync) {
    sync.registry().registerAgent(id("left"), "", Set.of());
    sync.registry().deregisterAgent(id("left"));
    sync.registry().registerUnattended(id("silent"), "", Set.of(), Map.of());
    wait(sync, "deadlock-1", "a", "b");
    wait(sync, "deadlock-2", "b", "a");
    wait(sync, "behind-the-deadlock", "c", "a");
    wait(sync, "behind-one-that-left", "d", "e");
    wait(sync, "for-one-that-left", "e", "left");
    wait(sync, "behind-one-that-is-not-known", "f", "g");
    wait(sync, "for-one-that-is-not-known", "g", "unknown");
    wait(sync, "for-a-dead-one", "h", "dead");
    wait(sync, "for-a-silent-one", "i", "silent");
    Proposal proposal =
        new Proposal(id("for-a-silent-one"), Optional.of(RUN), 1, id("silent"), "is silent");
    assertThat(sync.registry().propose(id("silent"), proposal)).isTrue();
    Set<String> agents = Set.of(id("j"), id("k"));
    sync.joinOrCreateSyncPoint(id("failed"), id("j"), agents, Duration.ofMillis(1)).join();
    sync.gathers().deliver(id("uncollected"), id("l"), 1);
    sync.abortSync(id("uncollected"), null);
  }

  private void wait(AgentSynchronizer sync, String point, String agent, String other) {
    waiting.add(
        sync.joinOrCreateSyncPoint(
            id(point), id(agent), Set.of(id(agent), id(other)), Duration.ofMinutes(10)));
  }

  /** Ids with every special character that the rule allows. */
  private static String id(String name) {
    return name + ":/x@y+z.-";
  }

  private static boolean isOurs(String word) {
    return word.endsWith(id("")) || word.endsWith(id("") + "#1") || word.equals("30m");
  }

  private static List<Finding> findings(Path store, int minutesLater) {
    try (AgentSynchronizer sync = open(store, minutesLater)) {
      return sync.diagnoseAll().syncPoints().stream()
          .flatMap(point -> point.findings().stream())
          .toList();
    }
  }

  private static AgentSynchronizer open(Path store, int minutesLater) {
    Duration later = Duration.ofMinutes(minutesLater);
    TimeSource time =
        () -> {
          Moment now = SystemTime.INSTANCE.now();
          return new Moment(now.wall().plus(later), now.domain(), now.nanos() + later.toNanos());
        };
    return AgentSynchronizer.builder().store(store).run(RUN).time(time).build();
  }

  /** Returns the words of each command in a text, split by a real shell. */
  private List<List<String>> commands(String text) throws IOException {
    List<List<String>> commands = new ArrayList<>();
    for (int at = text.indexOf("sync-diag "); at >= 0; at = text.indexOf("sync-diag ", at + 1)) {
      commands.add(words(text.substring(at, endOfCommand(text, at))));
    }
    return commands;
  }

  /** Returns the end of a command: an unquoted comma or semicolon. */
  private static int endOfCommand(String text, int begin) {
    char quote = 0;
    for (int i = begin; i < text.length(); i++) {
      char c = text.charAt(i);
      if (quote != 0) {
        quote = c == quote ? 0 : quote;
      } else if (c == '\\') {
        i++;
      } else if (c == '\'' || c == '"') {
        quote = c;
      } else if (c == ',' || c == ';') {
        return i;
      }
    }
    return text.length();
  }

  private List<String> words(String command) throws IOException {
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true);
    shell.environment().merge("PATH", directory + ":", (path, ours) -> ours + path);
    String said = new String(shell.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(said).as(command).endsWith("\0");
    return List.of(said.substring(0, said.length() - 1).split("\0", -1));
  }
}
