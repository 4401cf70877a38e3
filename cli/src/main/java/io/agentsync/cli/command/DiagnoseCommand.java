package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.Reports;
import io.agentsync.cli.invocation.AbbreviatedId;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.EmptyReport;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.GenerationId;
import io.agentsync.cli.invocation.GlobalOptions;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.invocation.UserPrompt;
import io.agentsync.cli.live.ProgressReader;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.diagnose.DiagnosesReport;
import io.agentsync.cli.render.diagnose.DiagnosisReport;
import io.agentsync.cli.render.diagnose.UnreadableReport;
import io.agentsync.cli.render.list.SyncPointOrder;
import io.agentsync.model.Liveness;
import io.agentsync.model.Problem;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.UnknownSyncPointException;
import io.agentsync.model.UnreadableSyncPointException;
import io.agentsync.model.report.Advice;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.Grouping;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.UnwritableStore;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitReport;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** Diagnoses one sync point, or all of them. */
@Command(
    name = "diagnose",
    aliases = "--diagnose",
    description = "Explain why agents are waiting, and what to do about it.",
    footer =
        """
        Without an ID, --all or -v, one line sums up the routine waits, whose agents are making progress.
        With -v, shows every sampled frame of a blocked Java agent's stack, and every worker of
        a large gather.

        Exits with 1 if a sync point, or the generation that you named, is unhealthy. Without an
        ID, it also does so if an agent is deadlocked, or has failed its job or run outside any
        wait. It always does if agents cannot write to the store.
        """)
final class DiagnoseCommand extends Subcommand<ExitCode> {

  @Parameters(
      arity = "0..1",
      paramLabel = "ID",
      converter = GenerationId.Converter.class,
      description =
          "Sync point to diagnose, or ID#N for any one of its generations."
              + " Without an ID, show the most serious cause in the store.")
  Optional<GenerationId> id = Optional.empty();

  @Option(names = "--all", description = "Show every cause in full, not just the most serious one.")
  boolean all;

  @Option(names = "--fix", description = "Offer to run the first suggested repair command.")
  boolean fix;

  @Option(names = "--yes", description = "With --fix, run the command without asking.")
  boolean yes;

  DiagnoseCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    if (all && id.isPresent()) {
      throw CommandException.usage("diagnose accepts an ID or --all, but not both");
    }
    if (fix && !yes && !new UserPrompt(call).canAsk()) {
      throw CommandException.usage(
          "--fix cannot ask for confirmation without an interactive terminal; add --yes to run the repair without asking");
    }
    try (AgentSynchronizer synchronizer =
        fix
            ? call.store().openExactly()
            : id.isPresent() ? call.store().openForReport() : call.store().openForVerdict()) {
      return id.isPresent() ? one(synchronizer, id.get()) : all(synchronizer);
    }
  }

  private ExitCode one(AgentSynchronizer synchronizer, GenerationId wanted) {
    String syncId = AbbreviatedId.expand(call, wanted.syncId());
    try {
      WaitDiagnosis diagnosis =
          call.store().ask(synchronizer, syncId, () -> call.admin().reports().diagnose(syncId));
      SyncStatus latest = diagnosis.point().inNewestGeneration().status();
      Optional<Long> round = diagnosis.point().round();
      boolean earlier = wanted.named() && wanted.generation() != diagnosis.status().generation();
      if (earlier) {
        diagnosis = generation(synchronizer, latest, wanted.generation());
      }
      diagnosis = withEvidence(diagnosis);
      diagnosis = call.forPeople() && !call.verbose() ? Grouping.events(diagnosis) : diagnosis;
      ProgressMark progress =
          new ProgressReader(call.admin().reports(), call.now()).ofDiagnoses(List.of(diagnosis));
      WaitReport judged = call.admin().reports().judge(diagnosis);
      DiagnosisReport report =
          new DiagnosisReport(
              synchronizer.location(),
              call.now(),
              judged,
              progress,
              call.verbose(),
              call.forPeople() && mayLackMembers(diagnosis)
                  ? call.admin().reports().report().quietTeams()
                  : List.of());
      call.answers().print(report);
      judged.unwritable().ifPresent(this::printUnwritable);
      if (earlier && wanted.generation() != latest.generation()) {
        String noun = diagnosis.point().gather().isPresent() ? "attempt" : "generation";
        call.messages()
            .printNote(
                round.isPresent()
                    ? "The latest wait at %s is in round %d.".formatted(syncId, round.get())
                    : "The latest %s of %s is %d.".formatted(noun, syncId, latest.generation()));
      }
      if (!earlier
          && judged.tally().healthy()
          && diagnosis.point().team().filter(it -> !it.running()).isPresent()) {
        call.messages()
            .printNote(
                Text.of(
                    "That verdict covers only this wait. To see whether a member has crashed since: ",
                    call.command(call.scope(), "diagnose")));
      }
      call.messages().printProblems(diagnosis.problems());
      return fixed(
          List.of(diagnosis.point()), diagnosis.explanations(), ExitCode.of(judged.tally()));
    } catch (UnreadableSyncPointException e) {
      call.answers().print(new UnreadableReport(synchronizer.location(), syncId, e.problems()));
      return ExitCode.STORE;
    }
  }

  /** Only a survey of the store finds a quiet team, so spare a complete team that cost. */
  private static boolean mayLackMembers(WaitDiagnosis found) {
    return found
            .point()
            .team()
            .filter(it -> it.running() && it.waitingSince().isEmpty())
            .isPresent()
        && found.participants().stream()
            .anyMatch(it -> it.liveness().orElse(Liveness.DEAD) == Liveness.DEAD);
  }

  private WaitDiagnosis generation(AgentSynchronizer synchronizer, SyncStatus latest, long number) {
    try {
      return call.admin().reports().diagnose(latest.syncId(), number);
    } catch (UnknownSyncPointException e) {
      throw new GenerationId(latest.syncId(), number)
          .notIn(synchronizer.location(), latest.generation());
    }
  }

  private ExitCode all(AgentSynchronizer synchronizer) {
    Reports reports = call.admin().reports().inOnePass();
    boolean brief = call.forPeople() && !call.verbose();
    StoreReport found = reports.diagnoseAll();
    Instant now = call.now();
    List<WaitDiagnosis> inOrder =
        SyncPointOrder.PROBLEMS.sort(
            brief ? found.diagnoses().stream().map(Grouping::events).toList() : found.diagnoses(),
            WaitDiagnosis::point,
            now,
            call.forPeople());
    DiagnosesReport report =
        new DiagnosesReport(
            synchronizer.location(),
            now,
            found,
            brief ? Grouping.briefly(found) : Grouping.besidesCauses(found.all()),
            all ? Integer.MAX_VALUE : 1,
            inOrder,
            new ProgressReader(reports, call.now()).ofDiagnoses(inOrder),
            call.verbose());
    call.answers().print(report);
    found.unwritable().ifPresent(this::printUnwritable);
    if (report.isEmpty()) {
      call.messages().printNote(new EmptyReport(call, synchronizer).noSyncPoints());
    }
    Set<Problem> problems = new LinkedHashSet<>();
    inOrder.forEach(diagnosis -> problems.addAll(diagnosis.problems()));
    problems.addAll(found.unreadable());
    problems.addAll(found.hidden());
    call.messages().printProblems(problems);
    if (!found.unreadable().stream().allMatch(Problem::unused)) {
      return ExitCode.STORE;
    }
    ExitCode code = found.passesDiagnosis() ? ExitCode.DONE : ExitCode.FINDINGS;
    return fixed(found.points(), (brief ? found.grouped() : found.all()).causes(), code);
  }

  /** The formats for programs have the reason only in each sync point, and there may be none. */
  private void printUnwritable(String reason) {
    if (!call.forPeople()) {
      call.messages().printError(new UnwritableStore(reason).sentence());
    }
  }

  /** With {@code --fix}, runs one repair command. Returns {@code code} if none is run. */
  private ExitCode fixed(List<WaitStatus> waits, List<Explanation> causes, ExitCode code) {
    if (!fix) {
      return code;
    }
    Optional<Explanation> chosen = FixChoice.among(causes);
    if (chosen.isPresent()) {
      Explanation found = chosen.get();
      Advice repair = found.fix().orElseThrow();
      List<String> command = found.command(repair);
      Text offer = Text.format("%s. %s", found.message(), repair.text().in(found.scope()));
      call.messages().printNote(ShownNames.of(waits).show(offer));
      call.messages().printNote(Text.of("  ", Text.command(command)));
      return yes || new UserPrompt(call).agrees("Run it now?") ? run(command) : code;
    }
    boolean offered =
        causes.stream()
            .filter(cause -> cause.urgent() && !cause.over())
            .flatMap(cause -> cause.steps().stream())
            .anyMatch(remedy -> !remedy.command().isEmpty());
    call.messages()
        .printNote(
            offered
                ? "--fix made no changes, because the right repair depends on your agents. Follow the advice above."
                : "--fix found nothing that it can repair.");
    return code;
  }

  /** Runs a repair command exactly as it was shown. */
  private ExitCode run(List<String> command) {
    CommandLine tool = CommandTree.of(call.console(), new GlobalOptions());
    ParseResult parsed = tool.parseArgs(command.subList(1, command.size()).toArray(String[]::new));
    RepairCommand repair = parsed.subcommand().commandSpec().commandLine().getCommand();
    return repair.call();
  }

  /** Reads a gather again if evidence about its workers has to be derived. */
  private WaitDiagnosis withEvidence(WaitDiagnosis found) {
    SyncStatus point = found.status();
    return found.point().gather().isEmpty() || point.open() || found.point().missing().isEmpty()
        ? found
        : call.admin()
            .reports()
            .explain(point.syncId(), point.generation())
            .map(WaitDiagnosis::point)
            .map(it ->
                found.with(found.point().with(point, it.gather(), it.excuses(), it.absences())))
            .orElse(found);
  }
}
