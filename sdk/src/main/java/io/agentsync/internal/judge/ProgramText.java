package io.agentsync.internal.judge;

import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.Ending;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.text.ErrorSummary;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Programs;
import java.util.List;
import java.util.Optional;

/**
 * Words the failure of a job's program.
 *
 * @param leftBehind the waits whose outcomes it has not received
 */
public record ProgramText(Program program, List<JobWait> leftBehind) {

  /** Returns the words that follow "its program", such as {@code died during findings}. */
  public String failure() {
    if (program.ending() instanceof Ending.Died died) {
      return death() + died.action().map("; last reported: "::concat).orElse("");
    }
    return thrown()
        .map(it -> "threw " + it.error())
        .orElseGet(
            () -> "ended with " + failed().flatMap(Ending.Failed::action).orElse("an error"));
  }

  /** Returns the same without its last action, and with only the summary of its error. */
  public String summary() {
    if (program.ending() instanceof Ending.Died) {
      return death();
    }
    return thrown()
        .map(it -> ErrorSummary.of("threw " + it.error()))
        .or(() -> failed().flatMap(Ending.Failed::exitCode).map(it -> "ended with exit code " + it))
        .filter(it -> !it.isEmpty())
        .orElse("ended with an error");
  }

  private String death() {
    String process =
        program.agent().info().flatMap(AgentInfo::process).map(" (%s)"::formatted).orElse("");
    return "died"
        + during().orElse("")
        + process
        + Programs.afterDeath(program.agent().deathsInARow());
  }

  /** Returns what a command has printed, which those words leave out. */
  public Optional<String> errorLine() {
    return failed().flatMap(Ending.Failed::printed);
  }

  public ErrorDetail detail() {
    return failed().map(Ending.Failed::detail).orElse(ErrorDetail.NONE);
  }

  /** Returns the most telling line of the error; empty if the program has died. */
  public Optional<String> error() {
    return thrown().map(AgentFailure::error).or(() -> failed().flatMap(Ending.Failed::error));
  }

  /** Returns the stages that were in progress. */
  public List<JobWait> stages() {
    return leftBehind.stream()
        .filter(it -> !it.awaitsRerun() && it.status().status().startedAt().isPresent())
        .toList();
  }

  private Optional<String> during() {
    List<String> ids = stages().stream().map(JobWait::id).toList();
    return ids.isEmpty() ? Optional.empty() : Optional.of(" during " + Phrases.some(ids));
  }

  private Optional<Ending.Failed> failed() {
    return program.ending() instanceof Ending.Failed it ? Optional.of(it) : Optional.empty();
  }

  private Optional<AgentFailure> thrown() {
    return program.ending() instanceof Ending.PassedOn it
        ? Optional.of(it.thrown())
        : failed().flatMap(Ending.Failed::thrown);
  }
}
