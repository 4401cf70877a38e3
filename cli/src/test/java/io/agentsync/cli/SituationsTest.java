package io.agentsync.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.Situation.Form;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Whether the right cause comes first in broken situations, and all is quiet in healthy ones. */
@EnabledOnOs(OS.LINUX)
class SituationsTest {

  /** Printed by {@code scripts/situations}. */
  private static final Path SCORES = Path.of("target", "situations.txt");

  @TempDir private Path directory;

  @Test
  void theFirstSituationOfEachKindIsRightInAllForms() throws Exception {
    Set<String> kinds = new HashSet<>();
    score(
        Situation.all().stream()
            .filter(each -> each.lines().stream().noneMatch(line -> line.endsWith("&")))
            .filter(each -> kinds.add(each.kind()))
            .toList());
  }

  @Test
  @Tag("slow")
  void theRightCauseComesFirst_andAHealthyStoreRaisesNoAlarm() throws Exception {
    score(Situation.all());
  }

  @Test
  @Tag("slow")
  void theCommandsOfTheFirstCauseEndIt_andChangeNoOtherStore() throws Exception {
    Path other = directory.resolve("other");
    try (TestStore decoy = new TestStore(other)) {
      decoy.waiting("p").waiting("q");
    }
    Tool shell = Tool.on(other);
    String before = shell.run("list", "-o", "plain").out();
    int number = 0;
    for (Situation situation : Situation.all()) {
      if (situation.broken() && situation.has(Form.JSON)) {
        try (SituationMaker maker = new SituationMaker(directory.resolve("fixed-" + ++number))) {
          maker.make(situation.steps());
          follow(situation, maker, shell.by(maker::now));
        }
      }
    }
    assertThat(shell.run("list", "-o", "plain").out()).isEqualTo(before);
  }

  /** Pastes the commands, one after the other, until the cause is gone. */
  private static void follow(Situation situation, SituationMaker maker, Tool shell) {
    JsonNode cause = causes(maker).get(0);
    List<String[]> commands =
        cause
            .get("remedies")
            .valueStream()
            .map(remedy -> remedy.get("command").valueStream().map(JsonNode::asString))
            .map(words -> words.skip(1).toArray(String[]::new))
            .filter(words -> words.length > 0 && !List.of(words).contains("doctor"))
            .toList();
    for (String[] command : commands) {
      if (has(causes(maker), cause)) {
        assertThat(shell.run(command).code())
            .as("%s: %s", situation.title(), String.join(" ", command))
            .isZero();
      }
    }
    if (!commands.isEmpty() && !cause.get("over").asBoolean()) {
      assertThat(has(causes(maker), cause)).as(situation.title()).isFalse();
    }
  }

  private static boolean has(JsonNode causes, JsonNode cause) {
    return causes
        .valueStream()
        .anyMatch(
            each ->
                each.get("kind").equals(cause.get("kind"))
                    && each.get("lookFirstAt").equals(cause.get("lookFirstAt")));
  }

  private static JsonNode causes(SituationMaker maker) {
    return maker.tool().run("diagnose", "--json").json().get("causes");
  }

  private void score(List<Situation> situations) throws Exception {
    Map<Situation, Map<Form, String>> faults = judge(situations);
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

  private Map<Situation, Map<Form, String>> judge(List<Situation> situations) throws Exception {
    List<Callable<Map<Form, String>>> tasks = new ArrayList<>();
    situations.forEach(each -> tasks.add(() -> judge(each)));
    ExecutorService threads = Executors.newFixedThreadPool(3);
    try {
      List<Future<Map<Form, String>>> results = threads.invokeAll(tasks);
      Map<Situation, Map<Form, String>> faults = new HashMap<>();
      for (int i = 0; i < situations.size(); i++) {
        faults.put(situations.get(i), results.get(i).get());
      }
      return faults;
    } finally {
      threads.shutdown();
    }
  }

  private Map<Form, String> judge(Situation situation) {
    try (SituationMaker maker = new SituationMaker(Files.createTempDirectory(directory, "store"))) {
      return new SituationJudge(situation, maker).faults();
    } catch (Exception e) {
      throw new AssertionError("cannot make the situation: " + situation.title(), e);
    }
  }
}
