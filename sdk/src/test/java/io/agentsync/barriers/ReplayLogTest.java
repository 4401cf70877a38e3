package io.agentsync.barriers;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.internal.session.PrintedWarnings;
import io.agentsync.model.SyncOptions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The warnings about replays. Each part of the program has a job of its own. */
@Tag("needs-time")
class ReplayLogTest {

  record Before(String text, int score) {}

  record Renamed(String summary, int score) {}

  record Extended(String text, int score, String source) {}

  static final class Program {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private Program() {}

    public static void main(String[] args) throws Exception {
      try (AgentSynchronizer sync = AgentSynchronizer.open("memory://log")) {
        for (int run = 0; run < 2; run++) {
          SyncJob replayed = sync.job("replayed");
          replayed.resume(lead -> {
            lead.at("start").only(lead.name()).meet();
            return step(replayed, String.class, "a");
          });
          SyncJob random = sync.job("random");
          random.resume(lead ->
              random
                  .fanOut("g", List.of(UUID.randomUUID()), String.class, (me, id) -> "a")
                  .await());
        }
        for (String draft : List.of("first", "second", "third")) {
          AgentSynchronizer retried = sync.job("retried").synchronizer();
          retried.beginAnew("a");
          retried.joinOrCreateSyncPoint("p", "a", Set.of("a")).get();
          arrive(sync.job("rewritten"), draft);
          arrive(sync.job("polled"), "same");
        }
        SyncJob loop = sync.job("loop");
        for (String answer : List.of("a", "b", "c")) {
          step(loop, String.class, answer);
        }
        change(sync.job("renamed"), Renamed.class, new Renamed("new", 2));
        change(sync.job("extended"), Extended.class, new Extended("new", 2, "web"));
      }
    }

    private static void arrive(SyncJob job, String payload) {
      job.synchronizer()
          .arrive("p", "a", Set.of("a"), SyncOptions.builder().after(0).payload(payload).build());
    }

    private static <T> void change(SyncJob job, Class<T> type, T value) throws Exception {
      job.resume(lead -> step(job, Before.class, new Before("old", 1)));
      T result = job.resume(lead -> step(job, type, value));
      System.out.println(result);
    }

    private static <T> T step(SyncJob job, Class<T> type, T value) throws InterruptedException {
      return job.step("s", "input", type, LIMIT, (me, input) -> value);
    }
  }

  private static String log = "";

  @BeforeAll
  static void run() throws Exception {
    log = PrintedWarnings.outputOf(Program.class);
  }

  private static List<String> warningsAbout(String job) {
    return log.lines().filter(it -> it.startsWith("WARN") && it.contains("job " + job)).toList();
  }

  @Test
  void aJobThatIsOnlyReplayedIsSilent() {
    assertThat(warningsAbout("replayed")).isEmpty();
  }

  @Test
  void aReplayedFutureIsWarnedOnce() {
    assertThat(warningsAbout("retried")).singleElement().asString().contains("new job ID");
  }

  @Test
  void anArrivalThatLosesItsPayloadIsWarnedOnce() {
    assertThat(warningsAbout("rewritten")).singleElement().asString().contains("was not sent");
  }

  @Test
  void anArrivalThatIsOnlyRepeatedIsSilent() {
    assertThat(warningsAbout("polled")).isEmpty();
  }

  @Test
  void aLoopOutsideResumeIsWarnedOnce() {
    assertThat(warningsAbout("loop")).singleElement().asString().contains("round");
  }

  @Test
  void inputsThatMatchNoResultAreAWarning() {
    assertThat(warningsAbout("random")).singleElement().asString().contains("keyedBy");
  }

  @Test
  void job10_aRenamedFieldRepeatsTheWorker_andSaysWhy() {
    assertThat(log).contains("Renamed[summary=new, score=2]");
    assertThat(warningsAbout("renamed"))
        .singleElement()
        .asString()
        .contains("\"text\"", "\"summary\"");
  }

  @Test
  void anAddedFieldRepeatsNothing() {
    assertThat(log).contains("Extended[text=old, score=1, source=null]");
    assertThat(warningsAbout("extended")).isEmpty();
  }
}
