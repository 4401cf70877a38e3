package io.agentsync.cli.health;

import io.agentsync.InternalAccess;
import io.agentsync.Phases;
import io.agentsync.cli.health.ExpectedAlarms.Fault;
import io.agentsync.cli.live.PolledMonitor;
import io.agentsync.cli.testing.ProblemCounts;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.ManualTime;
import io.agentsync.model.text.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Plays one story on a {@link Site}, and checks the properties of {@link StoriesTest} as it goes.
 */
final class StoryRun {
  enum Property {
    /**
     * The agents are where the story expects them, so each repair has had its documented effect.
     */
    OUTCOMES,
    KIND,
    HOUSEKEEPING,
    MAILBOX,
    AGREEMENT,
    ADVICE,
    LEGIBILITY,
    ROUNDS
  }

  /** A property that does not hold. */
  static final class Violation extends AssertionError {
    private static final long serialVersionUID = 1;

    final Property property;

    Violation(Property property, String message) {
      super(property + ": " + message);
      this.property = property;
    }
  }

  private static final Pattern GARBLED = Pattern.compile("\\tat |\\\\n|\\bnull\\b|Optional[.\\[]");
  private static final Pattern COMMAND =
      Pattern.compile("(?m)(?:^ +|: )sync-diag (--store .*|[a-z]+ [^`\\n]*[^.\\n])$");

  /**
   * The verdict and the kinds of mail at each check, for as long as the kind of agent must not
   * matter.
   */
  final List<String> verdicts = new ArrayList<>();

  final StringBuilder log = new StringBuilder();

  private final Plot plot;
  private final Site site;
  private final Path inbox;
  private final PolledMonitor monitor;
  private final boolean allOutputs;
  private final Mailbox mails;
  private final Mailbox notifications;
  private final Set<String> followed = new HashSet<>();
  private boolean hadTrouble;

  /**
   * Prepares a run.
   *
   * @param allOutputs false to run only cron's check
   */
  StoryRun(Plot.Setting setting, Path directory, boolean allOutputs) throws IOException {
    ManualTime time = new ManualTime();
    time.setWall(Instant.now().truncatedTo(ChronoUnit.MILLIS));
    this.plot = new Plot(setting);
    this.mails = new Mailbox(plot);
    this.notifications = new Mailbox(plot);
    this.site = new Site(directory, time);
    this.allOutputs = allOutputs;
    this.inbox = Files.createFile(directory.resolve("inbox"));
    this.monitor =
        new PolledMonitor(
            site.operator, time, "echo \"$CAUSE\" >>" + ShellWord.of(inbox.toString()));
  }

  /** Plays the steps, repairs what they have broken, and waits for the all-clear. */
  void play(List<String> steps) throws Exception {
    try (site) {
      for (String step : plot.setting.opening()) {
        site.play(step);
      }
      take(steps);
      take(List.of("look"));
      if (plot.alarms().mayAlarm() && plot.possibleSteps().contains("later 2m")) {
        take(List.of("later 2m"));
      }
      compareRounds();
      while (!plot.repair().isEmpty()) {
        take(plot.repair());
      }
      take(plot.aftermath());
      compareRounds();
      require(!mails.isOpen(""), Property.MAILBOX, "the last mail is not an all-clear");
      require(
          mails.owedAllClears() == 0, Property.MAILBOX, "the alarms and all-clears do not match");
    }
  }

  private void take(List<String> steps) throws Exception {
    for (String step : steps) {
      log.append(step).append("; ");
      if (step.equals("look")) {
        site.catchUp();
      } else if (allOutputs
          && step.startsWith(Plot.CLEANUP)
          && plot.isWorkingTeam()
          && !step.equals(Plot.STALE_CLEANUP)) {
        cleanUpBesideTeam(step);
      } else {
        site.play(step.replace("later", "unwatched"));
      }
      plot.take(step);
      hadTrouble |= plot.alarms().mayAlarm();
      compareAgents();
      if (step.equals("look") || step.startsWith("later")) {
        check();
      }
    }
  }

  /** Unlike cron's check, these extra checks may write to the store. */
  private void cleanUpBesideTeam(String cleanup) throws Exception {
    String[] check = ("stats --check -o nagios" + plot.setting.checkOptions()).split(" ", -1);
    Tool.Ran before = site.tool.run(check);
    site.play(cleanup);
    Tool.Ran after = site.tool.run(check);
    require(before.code() == after.code(), Property.HOUSEKEEPING, before + " has become " + after);
    compareTeam();
  }

  private void compareTeam() {
    String list = run("list").out().replaceAll("\\s+", " ");
    require(
        list.contains("Team " + String.join(", ", Site.TEAM)) && list.contains(position()),
        Property.HOUSEKEEPING,
        "list does not show the team at " + position() + ": " + list);
  }

  private String position() {
    return plot.phase() + " in round " + plot.round();
  }

  private void compareAgents() {
    require(
        List.copyOf(site.running()).equals(plot.running())
            && site.waiting().equals(plot.in(Plot.State.WAITING)),
        Property.OUTCOMES,
        "%s are running, and %s are waiting".formatted(site.running(), site.waiting()));
    if (plot.setting.shape() != Plot.Shape.TEAM) {
      return;
    }
    int count = plot.payloads().size();
    for (String member : plot.in(Plot.State.WORKING)) {
      Phases phases = site.agent(member).phases();
      require(
          phases.toString().equals(position()), Property.HOUSEKEEPING, member + " is at " + phases);
      for (int i = Math.max(0, count - Site.PHASES.size()); i < count; i++) {
        Object found =
            phases.resultOf(Site.PHASES.get(i % Site.PHASES.size())).orElseThrow().payloads();
        require(
            found.equals(plot.payloads().get(i)), Property.HOUSEKEEPING, member + " has " + found);
      }
    }
  }

  private void check() throws Exception {
    Tool.Ran cron = run("stats --check --changes" + plot.setting.checkOptions());
    List<String> mail =
        (cron.out() + cron.err()).lines().filter(it -> !MailLine.isContext(it)).toList();
    mail.forEach(it -> log.append("\n    ").append(it));
    log.append(mail.isEmpty() ? "" : "\n  ");

    List<Fault> faults = plot.alarms().faults(true);
    require(
        faults.isEmpty() || cron.code() == 1, Property.MAILBOX, "healthy in spite of " + faults);
    if (cron.code() != 0 && !plot.alarms().mayAlarm()) {
      require(
          false,
          Property.MAILBOX,
          "no fault explains " + run("stats -o nagios" + plot.setting.checkOptions()).out());
    }
    List<String> wrong = mails.receive(mail, faults, hadTrouble);
    if (!wrong.isEmpty()) {
      require(false, Property.MAILBOX, wrong + "\n" + run("diagnose --all").out());
    }
    if (!KnownExceptions.kindMatters(plot)) {
      verdicts.add(
          cron.code()
              + " "
              + new TreeSet<>(mail.stream().map(HealthSituationsTest::kinds).toList()));
    }
    if (allOutputs) {
      compareOutputs(cron.code());
      follow(cron.out());
    }
    hadTrouble = plot.alarms().mayAlarm();
  }

  private void compareOutputs(int cronsCode) throws IOException {
    boolean alarm = monitor.poll().startsWith("UNHEALTHY");
    List<String> sent = Files.readAllLines(inbox);
    Files.writeString(inbox, "");
    sent.forEach(it -> log.append("\n    monitor: ").append(legible(it)).append("\n  "));
    List<String> wrong = notifications.receive(sent, plot.alarms().faults(false), hadTrouble);
    require(wrong.isEmpty(), Property.AGREEMENT, "by the monitor, " + wrong);
    require(
        alarm == (cronsCode == 1) || (!alarm && !plot.setting.checkOptions().isEmpty()),
        Property.AGREEMENT,
        "the monitor's headline differs from the check");
    if (plot.isWorkingTeam()) {
      compareTeam();
    }
    if (plot.setting.inJob() && plot.setting.shape() == Plot.Shape.TEAM) {
      compareJob();
    }

    // diagnose gives an agent that has stopped no time to restart.
    boolean anyDown = plot.running().size() < plot.setting.agents().size();
    String diagnosis = run("diagnose --all").out();
    require(
        alarm == diagnosis.contains("UNHEALTHY") || (anyDown && !alarm),
        Property.AGREEMENT,
        "diagnose says: " + diagnosis);
    follow(diagnosis);
    requireRounds(new ShownRounds(plot).inDiagnosis(diagnosis), diagnosis);
    if (hadTrouble) {
      Tool.Ran nagios = run("stats -o nagios");
      require(alarm == (nagios.code() != 0), Property.AGREEMENT, "Nagios gets " + nagios);
      Map<String, Long> counts =
          ProblemCounts.in(site.checker, InternalAccess.admin(site.operator));
      require(
          Set.copyOf(counts.values()).size() == 1, Property.AGREEMENT, "the counts are " + counts);
    }
    if (!plot.in(Plot.State.WAITING).isEmpty()) {
      Tool.Ran one = run("diagnose " + plot.phase() + plot.setting.jobOption());
      boolean healthy = site.view().diagnoseSyncIssues(plot.phase()).healthy();
      require(
          healthy == (one.code() == 0),
          Property.AGREEMENT,
          "diagnoseSyncIssues differs from " + one);
      require(healthy || alarm || anyDown, Property.AGREEMENT, "only diagnose finds " + one);
    }
  }

  private void compareRounds() {
    if (!allOutputs || plot.setting.shape() != Plot.Shape.TEAM) {
      return;
    }
    ShownRounds shown = new ShownRounds(plot);
    for (String screen : List.of("list", "monitor --count 1")) {
      String output = run(screen + plot.setting.jobOption()).out();
      requireRounds(shown.inTeamLines(output), output);
    }
    if (plot.setting.inJob()) {
      String story = run("explain -v" + plot.setting.jobOption()).out();
      requireRounds(shown.inStory(story, Site.TEAM), story);
      String ofOne = run("explain --agent scorer" + plot.setting.jobOption()).out();
      requireRounds(shown.inStory(ofOne, List.of("scorer")), ofOne);
    }
  }

  private void requireRounds(List<String> wrong, String screen) {
    require(wrong.isEmpty(), Property.ROUNDS, wrong + " in:\n" + screen);
  }

  private void compareJob() {
    String job = run("jobs -o plain" + plot.setting.jobOption()).out();
    boolean completed = job.contains("GOOD") || job.toLowerCase(Locale.ROOT).contains("completed");
    require(
        !completed || plot.unfinished().isEmpty(),
        Property.AGREEMENT,
        plot.unfinished() + " have not returned: " + job);
  }

  /**
   * Runs each printed command. A repair is only previewed here, and done by a step of the story.
   */
  private void follow(String output) {
    for (String command : COMMAND.matcher(output).results().map(it -> it.group(1)).toList()) {
      String words = command.replaceFirst("^--store \\S+ ", "").replace("'", "");
      if (!followed.add(words + plot.alarms().faults(true))) {
        continue;
      }
      if (words.matches("(excuse|force|abort|extend|cleanup) .*")) {
        Tool.Ran preview = site.tool.run((words + " --dry-run").split(" ", -1));
        require(preview.code() == 0, Property.ADVICE, words + " gives " + preview);
      } else if (words.startsWith("deregister ")) {
        boolean registered = site.view().registry().getAgent(words.split(" ", -1)[1]).isPresent();
        require(registered, Property.ADVICE, words + " has nothing to remove");
      } else {
        Tool.Ran ran = run(words);
        require(ran.code() <= 1, Property.ADVICE, words + " gives " + ran);
      }
    }
  }

  private Tool.Ran run(String arguments) {
    Tool.Ran ran = site.checker.run(arguments.split(" ", -1));
    legible(ran.out() + ran.err());
    return ran;
  }

  private String legible(String output) {
    require(!GARBLED.matcher(output).find(), Property.LEGIBILITY, output);
    return output;
  }

  private void require(boolean holds, Property property, String otherwise) {
    if (!holds) {
      throw new Violation(
          property, "%s\nWith %s:\n  %s".formatted(otherwise, plot.setting.kind(), log));
    }
  }
}
