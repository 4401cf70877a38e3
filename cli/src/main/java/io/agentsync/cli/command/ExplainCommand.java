package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.HealthCheck;
import io.agentsync.admin.Reports;
import io.agentsync.cli.html.TimelinePage;
import io.agentsync.cli.html.WaterfallPage;
import io.agentsync.cli.invocation.AbbreviatedId;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Format;
import io.agentsync.cli.invocation.GenerationId;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.live.ProgressReader;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.diagnose.StoryReport;
import io.agentsync.cli.render.jobs.JobStoryReport;
import io.agentsync.cli.render.jobs.StoryWords;
import io.agentsync.model.StoryLine;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.FanOutStage;
import io.agentsync.model.report.JobOutcome;
import io.agentsync.model.report.JobStory;
import io.agentsync.model.report.JobStory.Member;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.Story;
import io.agentsync.model.report.WaitHistory;
import io.agentsync.model.report.WaitStatus;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the story of a job or run, or the history of one sync point. */
@Command(
    name = "explain",
    aliases = "--explain",
    description = "Show what happened in a job, or at one sync point.",
    footer =
        """
        With --job or --run and no ID, shows the job's waits, errors and results, and
        the step that took the most time. The beginning of its name is enough, except
        in formats for programs. With -v, nothing is left out to fit the screen, and
        -o html draws a waterfall.

        With an ID, shows that sync point event by event. The table keeps the latest
        generation, each change of a team's members, and the ten longest waits that
        failed, were repaired or were slow (see `stats`), and folds each run of five
        or more other generations into one line. -v, ID#N and the formats for programs
        fold nothing.

        The history remains available after `cleanup`, until the history itself is
        deleted. Exits with 1 if the job or the latest generation failed, or if a
        record of the sync point is damaged.
        """)
final class ExplainCommand extends Subcommand<ExitCode> {

  @Parameters(
      arity = "0..1",
      paramLabel = "ID",
      converter = GenerationId.Converter.class,
      description =
          "Sync point, or ID#N for one generation. Omit it for a whole job or run or, with"
              + " -o html, for all sync points.")
  Optional<GenerationId> id = Optional.empty();

  @Option(
      names = "--agent",
      paramLabel = "AGENT",
      description =
          "Show what one agent of the job has delivered, with its errors and steps."
              + " The beginning of its name or input is enough.")
  Optional<String> agent = Optional.empty();

  ExplainCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    boolean wholeJob = id.isEmpty() && call.scope().run().isPresent();
    if (agent.isPresent() && (!wholeJob || call.format() == Format.HTML)) {
      throw CommandException.usage(
          "--agent needs --job or --run, and works with neither an ID nor -o html");
    }
    if (wholeJob) {
      return job();
    }
    if (call.format() == Format.HTML) {
      return page();
    }
    GenerationId wanted =
        id.orElseThrow(() ->
            CommandException.usage(
                "explain needs the ID of a sync point, --job or --run; use -o html for a report on all sync points"));
    try (AgentSynchronizer synchronizer = call.store().openForReport()) {
      String syncId = AbbreviatedId.expand(call, wanted.syncId());
      Story all =
          call.store().ask(synchronizer, syncId, () -> call.admin().reports().story(syncId));
      Optional<FanOutStage> stage =
          call.scope().isJob() ? call.admin().reports().stage(syncId) : Optional.empty();
      StoryReport report =
          new StoryReport(
              synchronizer.location(),
              call.scope(),
              select(synchronizer, all, wanted),
              synchronizer.gathers().status(syncId),
              stage);
      call.answers().print(report);
      call.messages().printProblems(report.problems());
      return code(report);
    }
  }

  private ExitCode job() {
    try (AgentSynchronizer synchronizer = call.store().openForReport()) {
      if (call.format() == Format.HTML && !call.admin().reports().jobs().exists(call.scope())) {
        // A script whose run has not begun gets an empty page.
        return page();
      }
      call.store().requireKnown(synchronizer);
      JobStory story = call.admin().reports().jobs().read(call.scope());
      if (call.format() == Format.HTML) {
        call.answers().write(new WaterfallPage(story).text(resource("waterfall.css")));
        return call.messages().printProblems(story.problems());
      }
      Optional<Member> only = Optional.empty();
      if (agent.isPresent()) {
        String name = new TypedAgent(story, agent.get()).find(call.forPeople()).name();
        if (new StoryWords(story).names().isFormerWorker(story.scope(), name)) {
          story = call.admin().reports().jobs().read(call.scope(), name);
        }
        only = Optional.of(new TypedAgent(story, name).find(false));
      }
      call.answers()
          .print(new JobStoryReport(synchronizer.location(), story, only, call.verbose()));
      ExitCode code = call.messages().printProblems(story.problems());
      return code == ExitCode.DONE && story.outcome() == JobOutcome.FAILED
          ? ExitCode.FINDINGS
          : code;
    }
  }

  private ExitCode page() {
    if (id.filter(GenerationId::named).isPresent()) {
      throw CommandException.usage(
          "-o html always shows every generation; use %s instead of %s"
              .formatted(id.orElseThrow().syncId(), id.orElseThrow()));
    }
    try (AgentSynchronizer synchronizer = call.store().openForReport()) {
      Optional<String> syncId = id.map(GenerationId::syncId);
      syncId.ifPresent(
          one -> call.store().ask(synchronizer, one, () -> call.admin().reports().story(one)));
      Reports reports = call.admin().reports().inOnePass();
      WaitHistory timeline = reports.timeline(syncId);
      StoreReport survey =
          syncId.isEmpty() ? reports.report(HealthCheck.usual(call.now())) : reports.survey();
      List<Explanation> open =
          Explanation.stillRelevant(survey.causes(), survey.points()).stream()
              .filter(it -> !it.over() && syncId.map(it.syncIds()::contains).orElse(true))
              .toList();
      List<WaitStatus> gathers =
          WaitStatus.gathers(
              survey.points().stream()
                  .filter(point -> syncId.map(point.status().syncId()::equals).orElse(true))
                  .toList());
      List<AgentEntry> agents = agents(reports, syncId, open, survey);
      ProgressMark progress = new ProgressReader(reports, call.now()).ofAgents(agents);
      call.answers()
          .write(
              new TimelinePage(
                      resource("timeline.html"),
                      syncId.orElse(synchronizer.location()),
                      call.now(),
                      timeline,
                      open,
                      agents,
                      StatsCommand.roles(call, timeline.statistics()),
                      progress,
                      gathers,
                      Optional.of(survey).filter(any -> syncId.isEmpty()))
                  .text());
      return call.messages().printProblems(timeline.statistics().problems());
    }
  }

  /** Returns all registered agents, or those that participate in one sync point or hold it up. */
  private static List<AgentEntry> agents(
      Reports reports, Optional<String> syncId, List<Explanation> open, StoreReport survey) {
    Set<ScopedName> involved = new HashSet<>();
    for (Explanation each : open) {
      each.agents().forEach(id -> involved.add(ScopedName.ofAgent(id, each.scope())));
    }
    for (WaitStatus point : survey.points()) {
      if (syncId.equals(Optional.of(point.status().syncId()))) {
        point
            .status()
            .required()
            .forEach(id -> involved.add(ScopedName.ofAgent(id, point.scope())));
      }
    }
    return reports.agents().agents().stream()
        .filter(agent -> syncId.isEmpty() || involved.contains(agent.name()))
        .toList();
  }

  private static String resource(String name) {
    try (InputStream file = ExplainCommand.class.getResourceAsStream(name)) {
      return new String(
          Optional.ofNullable(file).orElseThrow().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Story select(AgentSynchronizer synchronizer, Story all, GenerationId wanted) {
    if (!wanted.named()) {
      return call.verbose() ? all.unfolded() : all;
    }
    Story one = all.only(wanted.generation());
    if (one.lines().isEmpty()) {
      long latest = all.story().lines().stream().mapToLong(StoryLine::generation).max().orElse(0);
      throw wanted.notIn(synchronizer.location(), latest);
    }
    return one;
  }

  private static ExitCode code(StoryReport report) {
    if (!report.readable()) {
      return ExitCode.STORE;
    }
    return report.good() ? ExitCode.DONE : ExitCode.FINDINGS;
  }
}
