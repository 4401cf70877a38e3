package io.agentsync.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.diagnosis.Situation.Form;
import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.testing.TestSize;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Whether the right cause comes first in broken situations, its advice works, and all is quiet in
 * healthy ones.
 */
@EnabledOnOs(OS.LINUX)
@Tag("needs-time")
class SituationsTest {

  /** Printed by {@code scripts/situations}. */
  private static final Path SCORES = Path.of("target", "situations.txt");

  @TempDir private Path directory;

  /** Returns all situations at the full size, and otherwise one of each kind. */
  private static List<Situation> sample(List<Situation> all) {
    Set<String> kinds = new HashSet<>();
    return TestSize.sample(all.size(), all).stream()
        .filter(each -> TestSize.FULL || kinds.add(each.kind()))
        .toList();
  }

  @Test
  void theRightCauseComesFirst_andAHealthyStoreRaisesNoAlarm() throws Exception {
    score(sample(Situation.labeled()));
  }

  @Test
  void theAdviceLetsTheAgentsFinish_andChangesNoOtherStore() throws Exception {
    Path other = directory.resolve("other");
    try (TestStore decoy = new TestStore(other)) {
      decoy.waiting("p").waiting("q");
    }
    Tool shell = Tool.on(other);
    String before = shell.run("list", "-o", "plain").out();
    List<Situation> broken =
        Situation.labeled().stream().filter(each -> each.broken() && each.has(Form.JSON)).toList();

    Map<Situation, List<String>> failures =
        forEach(sample(broken), each -> followAdvice(each, shell));

    assertThat(failures.values().stream().flatMap(List::stream)).isEmpty();
    assertThat(shell.run("list", "-o", "plain").out()).isEqualTo(before);
  }

  /** Takes each way out in a store of its own, and returns what went wrong. */
  private List<String> followAdvice(Situation situation, Tool shell) {
    List<String> failures = new ArrayList<>();
    int tried = 0;
    List<Integer> ways = List.of();
    do {
      try (SituationMaker maker =
          new SituationMaker(Files.createTempDirectory(directory, "it's a store"))) {
        maker.make(situation.steps());
        SituationRepair repair = new SituationRepair(situation, maker, shell);
        ways = repair.waysToTry();
        if (!ways.isEmpty()) {
          repair.follow(ways.get(tried));
        }
      } catch (Exception | AssertionError e) {
        failures.add("%n%s, attempt %d: %s".formatted(situation.title(), tried + 1, e));
      }
    } while (++tried < ways.size());
    return failures;
  }

  private void score(List<Situation> situations) throws Exception {
    Map<Situation, Map<Form, String>> faults = forEach(situations, this::judge);
    List<Situation> broken = situations.stream().filter(Situation::broken).toList();
    List<Situation> healthy = situations.stream().filter(each -> !each.broken()).toList();
    List<String> lines = new ArrayList<>();
    List<String> wrong = new ArrayList<>();
    for (Form form : Form.values()) {
      List<Situation> failed =
          situations.stream()
              .filter(each -> faults.getOrDefault(each, Map.of()).containsKey(form))
              .toList();
      long missed = failed.stream().filter(Situation::broken).count();
      long possible = broken.stream().filter(each -> each.has(form)).count();
      lines.add(
          "%-8s right in %d of %d broken situations, %d wrong, %d without this form; alarms in %d of %d healthy ones"
              .formatted(
                  form,
                  possible - missed,
                  broken.size(),
                  missed,
                  broken.size() - possible,
                  failed.size() - missed,
                  healthy.size()));
    }
    for (Situation each : situations) {
      each.after("without")
          .forEach(why -> lines.add("  %s: without %s".formatted(each.title(), why)));
      faults
          .getOrDefault(each, Map.of())
          .forEach(
              (form, found) -> wrong.add("WRONG %s, %s: %s".formatted(each.title(), form, found)));
    }
    lines.addAll(wrong);
    Files.write(SCORES, lines);

    assertThat(wrong).isEmpty();
  }

  static <T> Map<Situation, T> forEach(List<Situation> situations, Function<Situation, T> work)
      throws Exception {
    List<Callable<T>> tasks = new ArrayList<>();
    situations.forEach(each -> tasks.add(() -> work.apply(each)));
    ExecutorService threads = Executors.newFixedThreadPool(3);
    try {
      List<Future<T>> futures = threads.invokeAll(tasks);
      Map<Situation, T> results = new HashMap<>();
      for (int i = 0; i < situations.size(); i++) {
        results.put(situations.get(i), futures.get(i).get());
      }
      return results;
    } finally {
      threads.shutdown();
    }
  }

  private Map<Form, String> judge(Situation situation) {
    try (SituationMaker maker = new SituationMaker(Files.createTempDirectory(directory, "store"))) {
      Map<Form, String> faults = new SituationJudge(situation, maker).faults();
      if (situation.broken()) {
        Tool shell = Tool.on(directory.resolve("unused"));
        new SituationRepair(situation, maker, shell).followAfterFailure();
      }
      return faults;
    } catch (Exception | AssertionError e) {
      throw new AssertionError("cannot make or repair the situation: " + situation.title(), e);
    }
  }
}
