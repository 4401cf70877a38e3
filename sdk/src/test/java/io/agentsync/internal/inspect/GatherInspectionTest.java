package io.agentsync.internal.inspect;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathering;
import io.agentsync.InternalAccess;
import io.agentsync.internal.session.ManualClock;
import io.agentsync.model.Check;
import io.agentsync.model.Check.Grade;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Straggler;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.GenerationTimes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Gathers in the statistics, the timeline, the checks and the files of a store. */
@Timeout(60)
class GatherInspectionTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  @TempDir Path store;
  private final ManualClock time = new ManualClock("here");
  private AgentSynchronizer sync;

  @BeforeEach
  void open() {
    sync = AgentSynchronizer.builder().store(store).time(time).build();
    sync.gathers().deliver("g", "w1", 1);
    time.advance(MINUTE.multipliedBy(10));
  }

  @AfterEach
  void close() {
    sync.close();
  }

  @Test
  void theLastWorkerIsTheStragglerAndOnlyTheLeadWaits() throws Exception {
    Thread lead = waitFor("w1", "w2", "w3");
    time.advance(MINUTE);
    sync.gathers().deliver("g", "w3", 3);
    time.advance(MINUTE.multipliedBy(2));
    sync.gathers().deliver("g", "w2", 2);
    lead.join();

    assertThat(sync.statistics().stragglers())
        .containsExactly(new Straggler("w2", 1, MINUTE.multipliedBy(2)));
    assertThat(times().last()).hasValue("w2");
    assertThat(times().cost(time.now().wall())).isEqualTo(MINUTE.multipliedBy(3));
  }

  @Test
  void aLeadThatComesLastIsNoStraggler() throws Exception {
    lead("w1").await();

    assertThat(sync.statistics().stragglers()).isEmpty();
    assertThat(times().last()).isEmpty();
  }

  @Test
  void noOneIsWaitingAtAGatherWhoseLeadHasGone() throws Exception {
    Thread lead = waitFor("w1", "w2");
    assertThat(sync.statistics().waitingSince()).isPresent();
    lead.interrupt();
    while (!sync.gathers().status("g").orElseThrow().leads().isEmpty()) {
      Thread.sleep(5);
    }

    assertThat(sync.statistics().waitingSince()).isEmpty();
    assertThat(times().missing()).containsExactly("w2");
  }

  @Test
  void gathersAreFoundByTheirIds() {
    sync.inRun("job").gathers().deliver("g", "w1", 1);

    assertThat(sync.syncPointIds()).containsExactly("g");
    assertThat(sync.findInAllRuns("g"))
        .extracting(SyncStatus::run)
        .containsExactly(Optional.empty(), Optional.of("job"));
  }

  @Test
  void aSurveyDropsOnlyItsOwnCopyOfTheResults() throws Exception {
    sync.survey();

    assertThat(lead("w1").await().values()).containsEntry("w1", 1);
  }

  @Test
  void theDoctorReadsGathers() throws Exception {
    assertThat(check("journals").get(0).toString()).contains("0 sync points, 1 gather)");

    Files.writeString(store.resolve("gathers/g.jsonl"), "\nrubbish\n", APPEND);

    assertThat(check("journals")).extracting(Check::grade).containsExactly(Grade.PROBLEM);
  }

  @Test
  void g01_theDoctorReportsAnIdThatBothKindsUse() throws Exception {
    sync.meet("p", "a", Set.of("a"));
    assertThat(check("ids")).isEmpty();

    Files.copy(store.resolve("syncpoints/p.jsonl"), store.resolve("syncpoints/g.jsonl"));

    assertThat(check("ids")).extracting(Check::grade).containsExactly(Grade.WARNING);
  }

  /** Versions without gathers read the other journals and tombstones, and fail on unknown kinds. */
  @Test
  void g01_nothingAboutGathersIsWrittenWhereOlderVersionsLook() throws Exception {
    for (AgentSynchronizer each : List.of(sync, sync.inRun("job"))) {
      for (String id : List.of("open-one", "discarded-one", "collected-one")) {
        each.agent("w1").deliver(id, me -> 1);
      }
      each.gathers().gather("collected-one", "lead", Integer.class).from("w1").await();
    }
    sync.cleanup(CleanupOptions.COMPLETED, Duration.ZERO);
    sync.inRun("job").gathers().deliver("another-one", "w1", 1);

    try (Stream<Path> files = Files.walk(store)) {
      for (Path file : files.filter(it -> it.toString().matches(".*\\.jsonl?")).toList()) {
        String path = store.relativize(file).toString().replace('\\', '/');
        assertThat(path).matches("(runs/job/)?(history/|tombstones/)?(gathers|agents|activity)/.*");
        if (!path.contains("gathers/")) {
          assertThat(Files.readString(file))
              .doesNotContainPattern(
                  "\"kind\":\"(start|deliver|gather|lose|evidence|collect|discard)\"");
        }
      }
    }
    assertThat(store.resolve("settings/store.properties")).content().contains("format=1");
  }

  private List<Check> check(String name) {
    return sync.checkUp().stream().filter(check -> check.name().equals(name)).toList();
  }

  private GenerationTimes times() {
    return InternalAccess.admin(sync)
        .reports()
        .timeline(Optional.empty())
        .timeline()
        .get(0)
        .times();
  }

  private Gathering<Integer> lead(String... workers) {
    return sync.gathers()
        .gather("g", "lead", Integer.class)
        .from(workers)
        .within(Duration.ofDays(1));
  }

  private Thread waitFor(String... workers) throws InterruptedException {
    Thread lead = new Thread(new FutureTask<>(lead(workers)::await));
    lead.start();
    while (sync.gathers().status("g").orElseThrow().leads().isEmpty()) {
      Thread.sleep(5);
    }
    return lead;
  }
}
