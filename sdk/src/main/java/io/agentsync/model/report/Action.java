package io.agentsync.model.report;

import io.agentsync.model.GatherStatus;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.WaitKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a piece of {@link Advice} asks for, in a form that code can act on. */
public sealed interface Action {

  /** Returns the command that does it, without {@code --store}; empty if there is none. */
  default List<String> command() {
    return List.of();
  }

  /** Something that only the text of the advice describes. */
  record Manual() implements Action {}

  /** Only waiting for agents that are making progress. */
  record Wait() implements Action {}

  /** Making sure that an agent uses the same store as the reader. */
  record CheckStore() implements Action {}

  /** Giving the next wait a longer timeout. */
  record LongerTimeout() implements Action {}

  /** Checking the store for damage. */
  record Doctor() implements Action {
    @Override
    public List<String> command() {
      return words(Scope.NONE, "doctor");
    }
  }

  /** A command about one agent, which does not depend on any wait. */
  sealed interface ForAgent extends Action {}

  /** Clearing the status ERROR. Only a person can tell whether the agent has recovered. */
  record ClearError(Scope scope, String agent) implements ForAgent {
    @Override
    public List<String> command() {
      return words(ScopedName.registryOf(scope), "status", agent, "ACTIVE");
    }
  }

  /** Sending a heartbeat, which the agent has to do itself. */
  record Heartbeat(Scope scope, String agent) implements ForAgent {
    @Override
    public List<String> command() {
      return words(scope, "heartbeat", agent);
    }
  }

  /** Removing the failed sync points. */
  record Cleanup(Scope scope) implements Action {
    @Override
    public List<String> command() {
      return words(scope, "cleanup", "--state", "error");
    }
  }

  /** Reading the results of a gather that has ended. */
  record Collect(String gatherId, Scope scope) implements Action {
    @Override
    public List<String> command() {
      return words(scope, "wait", gatherId);
    }
  }

  /** Giving the failed gathers of a job, or the gather that is named, a new attempt. */
  record Reopen(Scope job, Optional<String> gatherId) implements Action {
    @Override
    public List<String> command() {
      return gatherId.isPresent() ? words(job, "reopen", gatherId.get()) : words(job, "reopen");
    }
  }

  /** Preparing a job for its program to run again (JOB-10). */
  record Resume(Scope job) implements Action {
    @Override
    public List<String> command() {
      return words(job, "resume");
    }
  }

  /** Running a program again that resumes its job by itself. */
  record RunProgram() implements Action {}

  /** Returns how a job is run again, given whether it runs under {@code resume} or is a batch. */
  static Action nextRun(Scope job, boolean inProgram) {
    return inProgram ? new RunProgram() : new Resume(job);
  }

  /** Returns what gives a gather in a job a new attempt for its workers without a result. */
  static Action nextAttempt(Scope job, GatherStatus ended, boolean inProgram) {
    return Outcomes.endedOnPurpose(ended)
        ? new Reopen(job, Optional.of(ended.point().syncId()))
        : nextRun(job, inProgram);
  }

  /** A change to an open generation. */
  sealed interface Repair extends Action {
    Target target();

    String subcommand();
  }

  /** Moving the deadline by a whole number of minutes. */
  record Extend(Target target, Duration by) implements Repair {
    public Extend {
      by = Duration.ofMinutes(by.toMinutes());
    }

    @Override
    public String subcommand() {
      return "extend";
    }

    @Override
    public List<String> command() {
      return words(target.scope(), subcommand(), target.id(), by.toMinutes() + "m");
    }
  }

  /** Continuing without one agent. */
  record Excuse(Target target, String agent) implements Repair {
    @Override
    public String subcommand() {
      return "excuse";
    }

    @Override
    public List<String> command() {
      return words(target.scope(), subcommand(), target.id(), agent);
    }
  }

  /** Continuing without any of the missing agents. */
  record Force(Target target) implements Repair {
    @Override
    public String subcommand() {
      return "force";
    }

    @Override
    public List<String> command() {
      return words(target.scope(), subcommand(), target.id());
    }
  }

  /** Ending the wait as failed. */
  record Abort(Target target, Optional<String> reason) implements Repair {
    public Abort(Target target) {
      this(target, Optional.empty());
    }

    @Override
    public String subcommand() {
      return "abort";
    }

    @Override
    public List<String> command() {
      return reason.isPresent()
          ? words(target.scope(), subcommand(), target.id(), "--reason", reason.get())
          : words(target.scope(), subcommand(), target.id());
    }
  }

  /**
   * What a repair changes. It names the generation, so a stale command cannot affect a later wait.
   */
  record Target(WaitKind kind, Scope scope, String syncId, long generation) {

    /** Returns the generation as commands name it, such as {@code review#3}. */
    public String id() {
      return syncId + "#" + generation;
    }
  }

  private static List<String> words(Scope scope, String... arguments) {
    List<String> words = new ArrayList<>(List.of("sync-diag"));
    words.addAll(List.of(arguments));
    words.addAll(scope.arguments());
    return words;
  }
}
