package io.agentsync.cli.changes;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.HealthCheck;
import io.agentsync.admin.Reports;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.EmptyReport;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputException;
import io.agentsync.internal.alert.Changes;
import io.agentsync.internal.alert.CheckResult;
import io.agentsync.internal.alert.Memory;
import io.agentsync.internal.alert.Pace;
import io.agentsync.internal.alert.ProblemKey;
import io.agentsync.internal.alert.ProblemKey.Kind;
import io.agentsync.internal.alert.Tracker;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.StoreReport;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Implements {@code stats --changes}: prints the problems that have appeared or been resolved since
 * the last check.
 */
public final class ChangesCheck {
  private final Invocation call;
  private final HealthCheck health;
  private final Function<List<HealthProblem>, Memory> saved;
  private final Mail mail;
  private Memory memory;

  private ChangesCheck(
      Invocation call, HealthCheck health, Function<List<HealthProblem>, Memory> saved) {
    this.call = call;
    this.health = health;
    this.saved = saved;
    this.mail = new Mail(call.location(), call.scope());
    this.memory = saved.apply(List.of());
  }

  /** Runs the check. Each combination of store, run and limits has its own state file. */
  public static ExitCode run(Invocation call, HealthCheck health) {
    if (!call.forPeople()) {
      throw CommandException.usage(
          "--changes supports only the default output format; remove -o or --json");
    }
    // The keys of runs stay as they are, so that their state files are still found.
    Object scope = call.scope().isJob() ? call.scope().arguments() : call.scope().run();
    List<Object> key =
        new ArrayList<>(List.of(call.location(), scope, health.warnAfter(), health.failAfter()));
    key.addAll(health.required());
    key.addAll(health.capabilities().entrySet());
    try (ProblemMemory saved = ProblemMemory.open(call, key)) {
      ChangesCheck check = new ChangesCheck(call, health, saved.read(health.now()));
      ExitCode code = check.read();
      check.print();
      // Save last: if the process is killed first, the next check repeats the report.
      saved.save(check.memory);
      return code;
    }
  }

  private ExitCode read() {
    boolean checkedBefore = memory.checked().isPresent();
    try (AgentSynchronizer synchronizer = call.store().openForCheck()) {
      // A job that has been checked before may have been deleted by a cleanup.
      if (!checkedBefore) {
        call.store().requireJob(synchronizer);
      }
      return compare(synchronizer);
    } catch (CommandException e) {
      if (e.code() != ExitCode.STORE) {
        throw e;
      }
      if (checkedBefore) {
        return nothingIsReadable(e);
      }
      // The location may be a typo, but the first agent may also just not have started.
      cannotRead(Kind.MISSING_STORE, "did not exist", e);
      if (call.scope().isJob()) {
        return ExitCode.STORE;
      }
      return health.requiresAgents() ? ExitCode.FINDINGS : ExitCode.DONE;
    } catch (StoreException e) {
      return nothingIsReadable(e);
    }
  }

  private ExitCode nothingIsReadable(RuntimeException failure) {
    cannotRead(Kind.UNREADABLE_STORE, "could not be read", failure);
    return ExitCode.STORE;
  }

  private void cannotRead(Kind kind, String inAllClear, RuntimeException failure) {
    Tracker tracker = new Tracker(memory, Pace.CRON, health.now());
    if (tracker.cannotRead(ProblemKey.of(kind, ""), "store: " + inAllClear)) {
      mail.addUnreadable(String.valueOf(failure.getMessage()));
    }
    memory = tracker.memory();
  }

  private ExitCode compare(AgentSynchronizer synchronizer) {
    Reports pass = call.admin().reports().inOnePass();
    StoreReport report = pass.diagnoseAll(health);
    List<Problem> unreadable = new ArrayList<>(report.unreadable());
    unreadable.addAll(report.roster().problems());
    new EmptyReport(call, synchronizer).requireStore(report);
    CheckResult check = pass.checkResult(health, report, unreadable);
    MailLines lines = new MailLines(check);
    Tracker tracker = new Tracker(saved.apply(report.problems()), Pace.CRON, health.now());
    Changes changes = tracker.compare(check, lines::words);
    memory = tracker.memory();
    mail.add(changes, lines);

    return changes.complete() ? ExitCode.of(report.tally()) : ExitCode.STORE;
  }

  private void print() {
    if (mail.isEmpty()) {
      return;
    }
    call.answers().requireReader();
    try {
      call.answers().printMail(mail.lines());
    } catch (OutputException e) {
      // The problems have not been reported, so they must not be remembered as if they had.
      throw new CommandException(ExitCode.STORE, "cannot write the output: " + e.reason());
    }
  }
}
