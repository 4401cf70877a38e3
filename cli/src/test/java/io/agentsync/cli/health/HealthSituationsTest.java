package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.live.PolledMonitor;
import io.agentsync.cli.monitor.ScreenSize;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.Durations;
import io.agentsync.model.ManualTime;
import io.agentsync.model.text.ShellWord;
import io.agentsync.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays each situation of {@code health-situations.txt}, and compares what every output says. */
@Tag("needs-time")
@Timeout(120)
@DisabledOnOs(OS.WINDOWS)
class HealthSituationsTest {

  private static final Duration CRON = Duration.ofMinutes(10);
  private static final Pattern GAUGE =
      Pattern.compile("(?m)^agent_sync_problems\\{severity=\"(?:warning|error)\".* (\\d+)$");

  @TempDir Path directory;
  private final ManualTime time = new ManualTime();
  private final List<String> mails = new ArrayList<>();
  private String options = "";

  static List<Named<List<String>>> situations() throws IOException {
    String table = Files.readString(Path.of("src/test/resources/health-situations.txt"));
    return TestSize.sample(
        65,
        Stream.of(table.split("(?m)^= ", -1))
            .skip(1)
            .map(it ->
                it.lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList())
            .map(it -> Named.of(it.get(0), it.subList(1, it.size())))
            .toList());
  }

  @ParameterizedTest
  @MethodSource("situations")
  void everyOutputShowsTheVerdict(List<String> lines) throws Exception {
    time.setWall(Instant.now().truncatedTo(ChronoUnit.MILLIS));
    Path inbox = Files.createFile(directory.resolve("inbox"));
    List<String> seen = new ArrayList<>();
    try (Site site = new Site(directory, time)) {
      PolledMonitor monitor =
          new PolledMonitor(
              site.operator, time, "echo \"$CAUSE\" >>" + ShellWord.of(inbox.toString()));
      for (String line : lines.subList(0, lines.size() - 1)) {
        for (String step : line.split("; ", -1)) {
          if (step.startsWith("--")) {
            options = " " + step;
          } else if (step.equals("look")) {
            site.catchUp();
            cron(site, monitor);
            seen.addAll(outputs(site, monitor));
          } else if (step.contains(" says ")) {
            String[] parts = step.split(" says ", 2);
            assertThat(output(parts[0], site, monitor)).contains(parts[1]);
          } else if (step.startsWith("later ")) {
            pass(Durations.parse(step.substring("later ".length())).orElseThrow(), site, monitor);
          } else {
            site.play(step);
          }
        }
      }
    }
    seen.add(String.valueOf(Files.readAllLines(inbox).size()));
    seen.add(
        mails.isEmpty()
            ? "-"
            : mails.stream().map(HealthSituationsTest::kinds).collect(Collectors.joining(", ")));

    assertThat("> " + String.join(" | ", seen))
        .as("The mails were %s, and the notifications %s", mails, Files.readAllLines(inbox))
        .isEqualTo(lines.get(lines.size() - 1));
  }

  private String output(String source, Site site, PolledMonitor monitor) {
    if (source.equals("screen")) {
      var _ = monitor.poll();
      return monitor.screen(new ScreenSize(80, 24));
    }
    if (source.startsWith("narrow ")) {
      return site.terminal.run(source.substring("narrow ".length()).split(" ", -1)).out();
    }
    if (source.equals("mail")) {
      return String.join("", mails);
    }
    Tool.Ran ran = site.checker.run(source.split(" ", -1));
    return ran.out() + ran.err();
  }

  private void pass(Duration pause, Site site, PolledMonitor monitor) throws Exception {
    // Days in which nothing else happens need few checks.
    Duration step = pause.compareTo(Duration.ofHours(6)) > 0 ? Duration.ofHours(6) : CRON;
    for (Duration left = pause; left.compareTo(Duration.ZERO) > 0; left = left.minus(step)) {
      site.pass(Collections.min(List.of(left, step)));
      cron(site, monitor);
    }
  }

  private void cron(Site site, PolledMonitor monitor) {
    Tool.Ran check = stats(site, "--check --changes");
    if (!(check.out() + check.err()).isEmpty()) {
      mails.add(check.out() + check.err());
    }
    var _ = monitor.poll();
  }

  private Tool.Ran stats(Site site, String arguments) {
    return site.checker.run(("stats " + arguments + options).split(" ", -1));
  }

  private List<String> outputs(Site site, PolledMonitor monitor) {
    String gauge =
        GAUGE
            .matcher(stats(site, "-o prometheus").out())
            .results()
            .map(it -> it.group(1))
            .collect(Collectors.joining("/"));
    String lastLine = site.checker.run("diagnose").out().lines().reduce("-", (first, next) -> next);
    String headline = monitor.poll();
    if (headline.startsWith("UNHEALTHY")) {
      assertThat(monitor.screen(new ScreenSize(80, 5)))
          .as("a problem on the smallest screen")
          .contains("\n! ");
    }
    return List.of(
        String.valueOf(stats(site, "--check").code()),
        stats(site, "-o nagios").out().split("[ :]", -1)[1],
        gauge.isEmpty() ? "-" : gauge,
        lastLine.split("[:,]", -1)[0],
        headline.isEmpty() ? "-" : headline.split(":", -1)[0]);
  }

  /** Returns the first words of the lines that report something. */
  static String kinds(String mail) {
    return mail.lines()
        .filter(it -> !MailLine.isContext(it))
        .map(it -> it.split(":| \\(", -1)[0])
        .collect(Collectors.joining("+"));
  }
}
