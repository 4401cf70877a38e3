package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import io.agentsync.model.ManualTime;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.TestSize;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Starts and ends one agent again and again, in random ways, and finds the same starts, endings and
 * crashes in every screen and format. The truth is the table of crashes in {@code health.md}.
 */
@Tag("needs-time")
@DisabledOnOs(OS.WINDOWS)
class GeneratedLivesTest {
  private static final Pattern LOOP =
      Pattern.compile("keeps crashing: it has died or failed (\\d+)");
  private static final List<String> KINDS = List.of("classes", "blocks", "commands");
  private static final List<String> ENDINGS =
      List.of("dies", "dies", "throws", "throws", "throws", "quits", "quits", "stops", "returns");

  @TempDir Path directory;

  private final ManualTime time = new ManualTime();
  private final List<String> steps = new ArrayList<>();
  private final List<Life> lives = new ArrayList<>();
  private Site site;
  private String agent;
  private boolean inJob;

  /** One start that has ended. A death counts from the restart. */
  private record Life(String ending, boolean crash, Instant counts) {}

  static LongStream seeds() {
    return LongStream.range(TestSize.SEED, TestSize.SEED + TestSize.of(12, 300));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyOutputTellsTheSameLife(long seed) throws Exception {
    time.setWall(Instant.now().truncatedTo(ChronoUnit.MILLIS));
    // Each combination comes up in any four seeds.
    agent = seed % 2 == 0 ? "scorer" : "indexer";
    inJob = seed / 2 % 2 == 1;
    try (Site opened = new Site(directory, time)) {
      site = opened;
      live(new Random(new Random(seed).nextLong()));

      compareStarts();
      compareCrashes();
      compareLoops();
      compareStory();
    }
  }

  private void live(Random random) throws Exception {
    if (inJob) {
      play("in job doc");
    }
    play("all starts");
    play("work");
    play(agent.equals("scorer") ? "scorer stops" : "work");
    String kind = "";
    boolean killedExec = false;
    for (int left = 5 + random.nextInt(6); left > 0; left--) {
      String ending = ENDINGS.get(random.nextInt(ENDINGS.size()));
      // In the records, Java after a killed exec looks like the child of its command.
      kind = killedExec ? kind : KINDS.get(random.nextInt(KINDS.size()));
      boolean isExec = kind.equals("commands") && agent.equals("indexer");
      if (kind.equals("commands")
          && (ending.equals("quits") || (isExec && inJob && ending.equals("stops")))) {
        // Only Java has System.exit, and in a job, exec records a stop as a failure.
        ending = "throws";
      }
      killedExec = isExec && ending.equals("dies");
      play("as " + kind);
      play(agent + " starts");
      play(agent + " " + ending + (ending.equals("throws") ? " error-" + lives.size() : ""));
      Instant ended = time.now().wall();
      play(random.nextInt(12) == 0 ? "unwatched 11m" : "unwatched 5s");
      boolean crash = ending.matches("dies|throws") || (ending.equals("quits") && !inJob);
      lives.add(new Life(ending, crash, ending.equals("dies") ? time.now().wall() : ended));
    }
    play(agent + " starts");
    site.catchUp();
  }

  private void play(String step) throws Exception {
    steps.add(step);
    site.play(step);
  }

  private void compareStarts() {
    Scope scope = inJob ? Scope.ofJob("doc") : Scope.NONE;
    try (JournalStore files =
        Engines.open(directory.resolve("store").toString(), Durability.PROCESS)) {
      List<Start> starts =
          AgentJournals.wholeBiography(StoreView.of(files), AgentJournals.of(scope, agent))
              .starts();
      // The member has had one more start, with its team.
      List<Start> ended = starts.subList(agent.equals("scorer") ? 1 : 0, starts.size() - 1);

      assertThat(ended.stream().map(it -> it.ending().isCrash()))
          .as(story())
          .containsExactlyElementsOf(lives.stream().map(Life::crash).toList());
      assertThat(site.view().registry().getAgent(agent).orElseThrow().registeredAt())
          .as(story())
          .isEqualTo(starts.getLast().from());
    }
  }

  /** The statistics list the crashes of a team's members. */
  private void compareCrashes() {
    long crashes = agent.equals("scorer") ? lives.stream().filter(Life::crash).count() : 0;

    assertThat(
            number(
                "Crashed: scorer[^\\d]* (\\d+) times", output("stats").replace("once", "1 times")))
        .as(story())
        .isEqualTo(crashes);
    assertThat(number("crashes scorer (\\d+)", output("stats -o plain")))
        .as(story())
        .isEqualTo(crashes);
    assertThat(number("\"crashes\".*?\"count\" ?: ?(\\d+)", output("stats -o json")))
        .as(story())
        .isEqualTo(crashes);
  }

  private void compareLoops() {
    Instant oldest = time.now().wall().minus(Duration.ofMinutes(10));
    long inARow =
        lives.reversed().stream()
            .takeWhile(it -> !it.ending().equals("returns"))
            .filter(it -> it.crash() && it.counts().isAfter(oldest))
            .count();
    long loop = inARow < 5 ? 0 : inARow;

    for (String command :
        List.of(
            "stats --check",
            "stats --check -q",
            "stats --check --changes",
            "stats --check -o json",
            "stats --check -o plain",
            "stats -o nagios",
            "diagnose",
            "diagnose -v")) {
      String output = output(command);
      assertThat(number(LOOP.pattern(), output)).as("%s%n%s", story(), output).isEqualTo(loop);
    }
    for (String screen : List.of("list", "registry", "monitor --count 1")) {
      String output = output(screen);
      assertThat(output.contains("keeps crashing"))
          .as("%s%n%s", story(), output)
          .isEqualTo(loop > 0);
    }
  }

  /** The story of a job has each error and each death. */
  private void compareStory() {
    if (!inJob) {
      return;
    }
    String story = output("explain -v --agent " + agent);
    for (int i = 0; i < lives.size(); i++) {
      assertThat(story.contains("error-" + i))
          .as("%s%n%s", story(), story)
          .isEqualTo(lives.get(i).ending().equals("throws"));
    }
    assertThat(Pattern.compile("did not record its end").matcher(story).results().count())
        .as("%s%n%s", story(), story)
        .isEqualTo(lives.stream().filter(it -> it.ending().equals("dies")).count());
  }

  private String output(String command) {
    Tool.Ran ran = site.checker.run((command + (inJob ? " --job doc" : "")).split(" ", -1));
    assertThat(ran.code()).as("%s: %s", command, ran).isBetween(0, 2);
    return (ran.out() + ran.err()).replaceAll("\\s+", " ");
  }

  private static long number(String regex, String output) {
    Matcher found = Pattern.compile(regex).matcher(output);
    return found.find() ? Long.parseLong(found.group(1)) : 0;
  }

  private String story() {
    return String.join("; ", steps);
  }
}
