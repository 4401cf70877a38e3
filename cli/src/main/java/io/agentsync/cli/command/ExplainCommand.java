package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.html.TimelinePage;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Format;
import io.agentsync.cli.invocation.GenerationId;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.live.ProgressReader;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.StoryReport;
import io.agentsync.model.SyncStory;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.Story;
import io.agentsync.model.report.Survey;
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
import picocli.CommandLine.Parameters;

/** Shows the history of one sync point. */
@Command(
    name = "explain",
    aliases = "--explain",
    description = "Show the history of a sync point, event by event.",
    footer =
        """
        The history remains available after `cleanup` has removed the sync point, until the
        history itself is deleted.

        Exits with 1 if the latest generation failed or a record is damaged.
        """)
final class ExplainCommand extends Subcommand<ExitCode> {

  @Parameters(
      arity = "0..1",
      paramLabel = "ID",
      converter = GenerationId.Converter.class,
      description =
          "Sync point, or ID#N for one generation. Optional with -o html, which then"
              + " reports on all sync points.")
  Optional<GenerationId> id = Optional.empty();

  ExplainCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    if (call.format() == Format.HTML) {
      return page();
    }
    GenerationId wanted =
        id.orElseThrow(
            () ->
                CommandException.usage(
                    "explain needs the ID of a sync point; use -o html for a report on all sync points"));
    try (AgentSynchronizer synchronizer = call.open()) {
      call.requireJob(synchronizer);
      String syncId = call.fullId(synchronizer, wanted.syncId());
      Story all =
          call.ask(synchronizer, syncId, () -> synchronizer.admin().reports().story(syncId));
      StoryReport report =
          new StoryReport(
              synchronizer.location(),
              call.scope(),
              select(synchronizer, all.story(), wanted),
              all.succeeded(),
              all.standing(),
              synchronizer.gathers().status(syncId));
      call.print(report);
      call.printProblems(report.problems());
      return code(report);
    }
  }

  private ExitCode page() {
    if (id.filter(GenerationId::named).isPresent()) {
      throw CommandException.usage(
          "-o html always shows every generation; use %s instead of %s"
              .formatted(id.orElseThrow().syncId(), id.orElseThrow()));
    }
    try (AgentSynchronizer synchronizer = call.open()) {
      call.requireJob(synchronizer);
      Optional<String> syncId = id.map(GenerationId::syncId);
      syncId.ifPresent(one -> call.ask(synchronizer, one, () -> synchronizer.admin().story(one)));
      WaitHistory timeline = synchronizer.admin().reports().timeline(syncId);
      Survey survey = synchronizer.admin().reports().survey();
      List<Explanation> open =
          Explanation.stillRelevant(survey.explanations(), survey.points()).stream()
              .filter(
                  it ->
                      !it.cause().over() && syncId.map(it.cause().syncIds()::contains).orElse(true))
              .toList();
      List<WaitStatus> gathers =
          WaitStatus.gathers(
              survey.points().stream()
                  .filter(point -> syncId.map(point.status().syncId()::equals).orElse(true))
                  .toList());
      List<AgentEntry> agents = agents(synchronizer, syncId, open, survey);
      ProgressMark progress = new ProgressReader(synchronizer.admin(), call.now()).ofAgents(agents);
      call.write(
          new TimelinePage(
                  template(),
                  syncId.orElse(synchronizer.location()),
                  call.now(),
                  timeline,
                  open,
                  agents,
                  StatsCommand.roles(synchronizer, timeline.statistics()),
                  progress,
                  gathers)
              .text());
      return call.printProblems(timeline.statistics().problems());
    }
  }

  /** Returns all registered agents, or those that participate in one sync point or hold it up. */
  private static List<AgentEntry> agents(
      AgentSynchronizer synchronizer,
      Optional<String> syncId,
      List<Explanation> open,
      Survey survey) {
    Set<ScopedName> involved = new HashSet<>();
    for (Explanation each : open) {
      each.cause().agents().forEach(id -> involved.add(ScopedName.ofAgent(id, each.scope())));
    }
    for (WaitStatus point : survey.points()) {
      if (syncId.equals(Optional.of(point.status().syncId()))) {
        point
            .status()
            .required()
            .forEach(id -> involved.add(ScopedName.ofAgent(id, point.scope())));
      }
    }
    return synchronizer.admin().reports().agents().agents().stream()
        .filter(agent -> syncId.isEmpty() || involved.contains(agent.name()))
        .toList();
  }

  private static String template() {
    try (InputStream file = ExplainCommand.class.getResourceAsStream("timeline.html")) {
      return new String(
          Optional.ofNullable(file).orElseThrow().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static SyncStory select(
      AgentSynchronizer synchronizer, SyncStory all, GenerationId wanted) {
    if (!wanted.named()) {
      return all;
    }
    SyncStory one = all.only(wanted.generation());
    if (one.lines().isEmpty()) {
      throw new CommandException(
          ExitCode.UNKNOWN,
          "generation %s does not exist in %s".formatted(wanted, synchronizer.location()));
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
