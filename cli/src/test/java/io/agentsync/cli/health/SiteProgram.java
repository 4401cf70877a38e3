package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.admin.JobCommands;
import io.agentsync.cli.testing.SwitchedEngine;
import io.agentsync.internal.command.CommandFailure;
import io.agentsync.internal.command.ProgramCommand;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.ReopenReport;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One run of a job's program in a {@link Site}, in a process of its own.
 *
 * @param killed stops the process from writing
 */
record SiteProgram(Site site, AgentSynchronizer process, AtomicBoolean killed, String id) {

  void run(String outcome) throws Exception {
    try (process;
        SyncJob job = process.job(id)) {
      switch (outcome) {
        case "succeeds" -> job.resume(lead -> step(job, () -> "done"));
        case "fails" -> endBadly(job, () -> failStep(job));
        case "throws" -> endBadly(job, () -> raise(new IllegalStateException("no input")));
        case "stops" -> endBadly(job, () -> raise(new InterruptedException()));
        case "dies" -> endBadly(job, this::die);
        case "dies-in-step" -> endBadly(job, () -> dieInStep(job));
        case "dies-later" -> endBadly(job, this::dieAfterACheck);
        case "exits" -> exitAfter(() -> {});
        case "exits-after-step" -> exitAfter(() -> assertThatThrownBy(() -> failStep(job)));
        default -> throw new IllegalArgumentException(outcome);
      }
    }
  }

  private static void endBadly(SyncJob job, Callable<String> block) {
    assertThatThrownBy(() -> job.resume(lead -> block.call())).isInstanceOf(Exception.class);
    Thread.interrupted();
  }

  private String step(SyncJob job, Callable<String> work) throws InterruptedException {
    String day = site.time.now().wall().toString();
    return job.step("fetch", day, String.class, Duration.ofHours(1), (me, it) -> work.call());
  }

  private String failStep(SyncJob job) throws InterruptedException {
    return step(job, () -> raise(new IOException("HTTP 503")));
  }

  private static String raise(Exception failure) throws Exception {
    throw failure;
  }

  private String die() throws InterruptedException {
    SwitchedEngine.markKilled(process.location());
    killed.set(true);
    throw new InterruptedException();
  }

  private String dieInStep(SyncJob job) throws InterruptedException {
    Thread lead = Thread.currentThread();
    return step(
        job,
        () -> {
          try {
            return die();
          } finally {
            lead.interrupt();
          }
        });
  }

  private String dieAfterACheck() throws InterruptedException {
    site.time.advance(Duration.ofMinutes(25));
    SwitchedEngine.beat(process.location(), Programs.AGENT, site.time.now(), Optional.empty());
    assertThat(site.checker.run("stats", "--check", "--changes").out()).isEmpty();
    return die();
  }

  private void exitAfter(Runnable work) {
    try (JobCommands tool =
        InternalAccess.admin(InternalAccess.in(process, Scope.ofJob(id))).job().commands()) {
      assertThatThrownBy(() -> tool.resume(new FailingScript(work)))
          .isInstanceOf(CommandFailure.class);
    }
  }

  private record FailingScript(Runnable work) implements ProgramCommand {
    @Override
    public void waitsFor(String process) {}

    @Override
    public void prepared(ReopenReport report) {}

    @Override
    public void run(String agent) throws CommandFailure {
      work.run();
      throw new CommandFailure(
          WorkerFailure.exited(3, "exited with code 3"), ErrorDetail.NONE, Optional.empty());
    }
  }
}
