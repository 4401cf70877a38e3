package io.agentsync.causes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.internal.session.PrintedWarnings;
import io.agentsync.model.SyncOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls that are allowed, but are probably mistakes, cause one warning. */
class SilentMistakesTest {

  private static List<String> warnings = List.of();

  static final class Program {
    public static void main(String[] args) throws Exception {
      for (String variable : List.of(" ", "nightly-1", "nightly-2")) {
        try (AgentSynchronizer sync = open(variable);
            SyncJob job = sync.job()) {
          System.out.println(job.id());
        }
      }
      try (AgentSynchronizer sync = open("")) {
        for (String id : List.of("first", "second")) {
          try (SyncJob job = sync.job(id);
              Agent a = job.agent("a").join();
              Agent b = job.agent("b").join();
              Agent c = job.agent("c").join()) {
            c.at("mixed").only("a", "b", "c").bring("round 3").arrive();
            b.at("mixed").only("a", "b").bring("round 1").arrive();
            a.at("mixed").only("a", "b").meet();

            c.at("empty").only("a", "b", "c").arrive();
            b.at("empty").only("a", "b").bring("round 1").arrive();
            a.at("empty").only("a", "b").meet();
          }
        }
        observe(sync);
      }
    }

    private static void observe(AgentSynchronizer sync) throws Exception {
      SyncOptions brief = SyncOptions.builder().timeout(Duration.ofMillis(300)).build();
      sync.agent("b")
          .run(b -> {
            sync.arrive("byOther", "a", Set.of("a", "b"), brief);
            FutureTask<?> other = new FutureTask<>(() -> sync.awaitSyncPoint("byOther"));
            Thread.ofVirtual().start(other);
            other.get();
            // This generation has already ended, so b does not wait.
            sync.awaitSyncPoint("byOther");

            sync.arrive("byItself", "a", Set.of("a", "b"), brief);
            sync.awaitSyncPoint("byItself");
          });
    }

    private static AgentSynchronizer open(String job) {
      return AgentSynchronizer.builder()
          .store("memory://mistakes")
          .environment(Map.of("AGENT_SYNC_JOB", job))
          .build();
    }
  }

  @BeforeAll
  @Timeout(60)
  static void runProgram() throws Exception {
    Process program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dslf4j.provider=" + PrintedWarnings.class.getName(),
                "-cp",
                System.getProperty("java.class.path"),
                Program.class.getName())
            .redirectErrorStream(true)
            .start();
    String output = new String(program.getInputStream().readAllBytes(), UTF_8);
    assertThat(program.waitFor()).as(output).isZero();
    warnings = output.lines().filter(line -> line.startsWith("WARN")).toList();
  }

  private static List<String> warningsAbout(String word) {
    return warnings.stream().filter(line -> line.contains(word)).toList();
  }

  @Test
  void aMadeUpIdThatIgnoresTheVariableIsReportedOncePerProcess() {
    assertThat(warningsAbout("AGENT_SYNC_JOB")).singleElement().asString().contains("nightly-1");
  }

  @Test
  void thePayloadOfAnUnnamedAgentIsReportedOnceForASyncPoint() {
    assertThat(warningsAbout("mixed")).singleElement().asString().contains("from c,", "round");
  }

  @Test
  void anUnnamedAgentWithoutAPayloadIsNotReported() {
    assertThat(warningsAbout("empty")).isEmpty();
  }

  @Test
  void anAgentThatHasObservedAGenerationThatNeededItIsTold() {
    assertThat(warningsAbout("b was waiting for itself: byItself#1"))
        .singleElement()
        .asString()
        .contains("Pass the generation");
  }

  @Test
  void anAgentIsNotBlamedIfAnotherThreadHasObserved() {
    assertThat(warningsAbout("itself: byOther")).isEmpty();
  }
}
