package io.agentsync.reruns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.Phases;
import io.agentsync.SyncJob;
import io.agentsync.admin.DefaultStore;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.JobStatus.Outcome;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which starts a completed job refuses, and which it lets catch up (JOB-17). */
class CompletedJobTest {

  private static final Set<String> TEAM = Set.of("a", "b");

  @TempDir Path projects;

  private final ManualTime time = new ManualTime();
  private final String store = "memory://" + UUID.randomUUID();
  private final List<AgentSynchronizer> opened = new ArrayList<>();

  @AfterEach
  void close() {
    opened.forEach(AgentSynchronizer::close);
  }

  /** Opens the job a little later. In a directory called "named", the user names the store. */
  private SyncJob in(String directory, String resumed) throws IOException {
    tick();
    Map<String, String> variables =
        new HashMap<>(Map.of("AGENT_SYNC_STORE", store, "AGENT_SYNC_RESUMED", resumed));
    if (!directory.equals("named")) {
      variables.put(DefaultStore.VARIABLE, store);
    }
    opened.add(
        InternalAccess.workingDirectory(
                AgentSynchronizer.builder().environment(variables).time(time),
                Files.createDirectories(projects.resolve(directory)))
            .build());
    return opened.getLast().job("j");
  }

  private SyncJob in(String directory) throws IOException {
    return in(directory, "");
  }

  private void tick() {
    time.advance(Duration.ofSeconds(1));
  }

  /** Returns what a start has received, or how it has failed. */
  private String outcome(Callable<String> start) throws Exception {
    try {
      return start.call();
    } catch (InvalidRequestException e) {
      assertThat(e).hasMessageContaining("job ID");
      return "refused";
    } catch (IllegalStateException e) {
      return "crashed";
    } catch (InterruptedException e) {
      return "stopped";
    } finally {
      tick();
    }
  }

  /** Ends an agent as a word says: "x!" crashes, and "x." is stopped. */
  private String end(String word, String result) throws InterruptedException {
    tick();
    if (word.endsWith("!")) {
      throw new IllegalStateException("no luck");
    }
    if (word.endsWith(".")) {
      throw new InterruptedException();
    }
    return result;
  }

  private static String bare(String word) {
    return word.replaceAll("[!.^]", "");
  }

  private interface Start {
    String run(String word) throws Exception;
  }

  private String play(String words, Start start) throws Exception {
    List<String> outcomes = new ArrayList<>();
    for (String word : words.split(" ", -1)) {
      outcomes.add(outcome(() -> start.run(word)));
    }
    return String.join(" ", outcomes);
  }

  /** With "^", the program runs as if the tool's resume had started it. */
  private String program(String word) throws Exception {
    SyncJob job = in(bare(word), word.startsWith("^") ? "j=1" : "");
    return job.resume(lead -> {
      tick();
      return end(
          word, job.step("s", "in", String.class, Duration.ofHours(1), (me, it) -> bare(word)));
    });
  }

  private String member(String word, String phase) throws Exception {
    return in(bare(word))
        .agent("a")
        .call(me -> {
          tick();
          Phases phases = me.joinPhases(Set.of("a"), phase);
          if (phases.round() == 1) {
            phases.advanceWith(bare(word));
          }
          return end(
              word, phases.resultOf(phase).orElseThrow().payload("a", String.class).orElseThrow());
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          x y y x     | x refused refused x
          x named y   | x x refused
          named y x   | named named refused
          x! y x      | crashed x refused
          x. y        | stopped x
          x y x! y    | x refused crashed x
          """)
  void job17_onlyAnotherDirectoryOfACompletedJobIsRefused(String starts, String outcomes)
      throws Exception {
    assertThat(play(starts, this::program)).as("program").isEqualTo(outcomes);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          x y y x     | x refused refused x
          x named     | x x
          named y     | named named
          x! y        | crashed x
          x. y        | stopped x
          """)
  void job17_theSameHoldsForAMember(String starts, String outcomes) throws Exception {
    assertThat(play(starts, word -> member(word, "p"))).isEqualTo(outcomes);
  }

  @Test
  void job17_aProgramIsRecognizedUnderTheToolsResume() throws Exception {
    assertThat(play("x ^y ^x", this::program)).isEqualTo("x refused x");
  }

  @Test
  void job17_theTeamsOfOneJobMayWorkInTheirOwnDirectories() throws Exception {
    assertThat(play("x y x y", word -> member(word, "in-" + word))).isEqualTo("x y x y");
  }

  @Test
  void job17_aRefusedStartLeavesTheJobComplete() throws Exception {
    play("x y", this::program);
    play("x y", word -> member(word, "p"));

    assertThat(in("x").status().orElseThrow().outcome()).isEqualTo(Outcome.COMPLETED);
  }

  private String meet(SyncJob job, String agent, Set<String> team, String word)
      throws InterruptedException {
    tick();
    SyncOptions.Builder options = SyncOptions.builder();
    if (!bare(word).equals("none")) {
      options.payload(bare(word));
    }
    return job.synchronizer()
        .meet("p", agent, team, options.build())
        .orThrow()
        .payload(agent, String.class)
        .orElse("none");
  }

  private String alone(SyncJob job, String word) throws InterruptedException {
    return job.agent("a").call(me -> end(word, meet(job, "a", Set.of("a"), word)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          x x y y x   | x x refused refused x
          x none      | x x
          none x      | none refused
          x! y y      | crashed x refused
          x. y        | stopped x
          x y x! y    | x refused crashed x
          """)
  void job17_onlyAFinishedAgentIsRefusedAnotherPayload(String starts, String outcomes)
      throws Exception {
    assertThat(play(starts, word -> alone(in("x"), word))).isEqualTo(outcomes);
  }

  @Test
  void job17_aResumedProgramReplaysAnyPayload() throws Exception {
    SyncJob job = in("x");

    assertThat(play("x y", word -> job.resume(lead -> alone(job, word)))).isEqualTo("x x");
  }

  @Test
  void job17_anUnregisteredScriptReplaysAnyPayload() throws Exception {
    play("x", word -> alone(in("x"), word));
    SyncJob job = in("x");
    job.synchronizer().beginAnew("a");

    assertThat(meet(job, "a", Set.of("a"), "y")).isEqualTo("x");
  }

  @Test
  void job17_aLauncherThatFailsWithARefusalDoesNotLetTheRetryIn() throws Exception {
    SyncJob job = in("x");

    assertThat(play("x y y", word -> job.agent("launcher").call(me -> alone(job, word))))
        .isEqualTo("x refused refused");
  }

  /** Lets both agents pass the barrier. The first to end is b, in the way that a word says. */
  private void pass(SyncJob job, String endOfB) throws Exception {
    try (Agent a = job.agent("a").with("b").join()) {
      var _ = a.at("p").only("b").bring("x").meetAsync();
      outcome(() -> job.agent("b").call(me -> end(endOfB, meet(job, "b", TEAM, "x"))));
    }
    tick();
  }

  @ParameterizedTest
  @CsvSource({"x, refused", "x!, x", "x., x"})
  void job17_aFinishedAgentMayAccompanyATeammateThatRecovers(String endOfB, String expected)
      throws Exception {
    SyncJob job = in("x");
    pass(job, endOfB);

    try (Agent b = job.agent("b").join()) {
      tick();
      assertThat(
              play(
                  "y",
                  word ->
                      job.agent("a")
                          .call(me -> {
                            // The teammate makes up for its failure after this agent has begun.
                            tick();
                            b.close();
                            return meet(job, "a", TEAM, word);
                          })))
          .isEqualTo(expected);
    }
  }

  @Test
  void job17_aTeammateOfTheSameStartIsRefusedToo() throws Exception {
    SyncJob job = in("x");
    pass(job, "x");

    assertThatThrownBy(() ->
            job.agent("b")
                .call(b -> {
                  outcome(() -> job.agent("a").call(a -> meet(job, "a", TEAM, "y")));
                  return meet(job, "b", TEAM, "none");
                }))
        .hasMessageContaining("its teammate a has just been refused");
    assertThat(play("x", word -> job.agent("b").call(b -> meet(job, "b", TEAM, word))))
        .as("a later start")
        .isEqualTo("x");
  }
}
