package io.agentsync.use;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.SyncOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limits in the reference are the real ones. Each test reads its number from the page. */
class DocumentedLimitsTest {

  private static final int KIB = 1024;

  @TempDir Path store;
  private AgentSynchronizer sync;
  private int syncPoints;

  @BeforeEach
  void open() {
    sync = AgentSynchronizer.open(store);
  }

  @AfterEach
  void close() {
    sync.close();
  }

  @Test
  void nameLength() throws IOException {
    assertLimit(documented("Name \\| (#) characters"), 1, n -> register("x".repeat(n), "role"));
  }

  @Test
  void longestTimeout() throws IOException {
    assertLimit(
        documented("Timeout \\| 1 millisecond to (#) days"),
        1,
        days -> arrive(SyncOptions.builder().timeout(Duration.ofDays(days))));
  }

  @Test
  void payloadSize() throws IOException {
    int fits = documented("a payload of (#) KiB fits");
    int limit = documented("its payload as JSON \\| (#) KiB");
    assertLimit(
        fits, limit - fits, kib -> arrive(SyncOptions.builder().payload("x".repeat(kib * KIB))));
  }

  @Test
  void payloadNesting() throws IOException {
    assertLimit(
        documented("Payload nesting \\| (#) levels"),
        1,
        levels -> arrive(SyncOptions.builder().payload(nested(levels))));
  }

  @Test
  void registrationSize() throws IOException {
    int limit = documented("of one agent, together, as JSON \\| (#) KiB");
    assertLimit(limit, 1, kib -> register("a", "x".repeat(kib * KIB)));
  }

  @Test
  void actionLength() throws IOException {
    int limit = documented("Action .* \\| (#) characters");
    register("a", "role");
    sync.registry().updateAgentStatus("a", AgentStatus.ACTIVE, "x".repeat(limit + 1));

    assertThat(sync.registry().getAgent("a").orElseThrow().lastAction())
        .contains("x".repeat(limit) + "…");
  }

  @Test
  void reasonLength() throws IOException {
    int limit = documented("or a repair \\| (#) characters");
    sync.createSyncPoint("p", Set.of("a"));
    sync.abortSync("p", "x".repeat(limit + 1));

    assertThat(sync.getSyncStatus("p").reason()).contains("x".repeat(limit) + "…");
  }

  @Test
  @Tag("needs-time")
  void theLargestRecommendedTeamGetsItsSummaryRecord() throws Exception {
    Set<String> team =
        IntStream.range(0, documented("(#) agents with names of the maximum length"))
            .mapToObj("%0128d"::formatted)
            .collect(Collectors.toSet());
    SyncOptions briefly = SyncOptions.builder().timeout(Duration.ofMillis(1)).build();
    sync.meet("p", team.iterator().next(), team, briefly);
    sync.close();

    assertThat(Files.readString(store.resolve("syncpoints/p.jsonl")).contains("\"ended\""))
        .as("the journal has an ended record")
        .isTrue();
  }

  /** Asserts that a size is accepted, and that the size one step larger is rejected. */
  private static void assertLimit(int largest, int step, IntConsumer attempt) {
    attempt.accept(largest);
    assertThatThrownBy(() -> attempt.accept(largest + step))
        .isInstanceOf(InvalidRequestException.class);
  }

  private void arrive(SyncOptions.Builder options) {
    sync.arrive("p" + syncPoints++, "a", Set.of("a", "b"), options.build());
  }

  private void register(String agent, String role) {
    sync.registry().registerAgent(agent, role, List.of());
  }

  private static Object nested(int levels) {
    return levels == 0 ? 1 : List.of(nested(levels - 1));
  }

  /** Returns the number that the page has where the pattern has {@code (#)}. */
  private static int documented(String pattern) throws IOException {
    String page = Files.readString(Path.of("..", "docs", "reference.md"));
    MatchResult match =
        Pattern.compile(pattern.replace("#", "[0-9,]+"))
            .matcher(page)
            .results()
            .findFirst()
            .orElseThrow(() -> new AssertionError("The reference has no match for " + pattern));
    return Integer.parseInt(match.group(1).replace(",", ""));
  }
}
