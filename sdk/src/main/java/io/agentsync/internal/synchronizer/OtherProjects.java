package io.agentsync.internal.synchronizer;

import io.agentsync.internal.evidence.CompletedJobReader;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.judge.CompletedJob;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.text.Programs;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Keeps a completed job in the user's default store from answering for another project that has
 * chosen the same job ID (JOB-17).
 */
public record OtherProjects(ScopeContext context) {

  /**
   * Returns the directory that an agent's registration records. The programs of the tool record
   * none, because each of their stages has a directory of its own.
   */
  public Optional<String> directoryOf(String agent) {
    return context.scope().isJob()
            && !(context.handle().isTool() && Programs.standsForProgram(agent))
        ? context.settings().project()
        : Optional.empty();
  }

  /** Throws if a program that has just been registered is another project's. */
  public void checkProgram(String agent) {
    // The same program has another name if the tool's resume runs it.
    List<String> names = Stream.of(agent, Programs.agent(0), Programs.agent(1)).distinct().toList();
    check(agent, names, CompletedJob::directoryOfProgram, "This program");
  }

  /** Throws if an agent that is about to join a team is another project's. */
  public void checkMember(String agent, List<String> phases) {
    check(
        agent, List.of(agent), it -> it.directoryOfMember(agent, phases), "Agent \"" + agent + '"');
  }

  private void check(
      String agent,
      List<String> names,
      Function<CompletedJob, Optional<String>> earlier,
      String subject) {
    String own = directoryOf(agent).orElse(null);
    if (own == null) {
      return;
    }
    var job = new CompletedJobReader(context.store(), context.timeForReaders(), context.scope());
    if (job.directoriesOf(names).stream().allMatch(own::equals)) {
      return;
    }
    String other = job.foundBy(agent).flatMap(earlier).orElse(own);
    if (!other.equals(own)) {
      context.session().agents().updates().noteRefusal(AgentJournals.of(context.scope(), agent));
      throw new InvalidRequestException(
          "%s cannot use job %s, because it has completed that job in another directory, %s. If this is another project, give it another job ID. If the project has moved, name the store, by setting %s to %s."
              .formatted(
                  subject,
                  context.scope().id(),
                  other,
                  EnvironmentVariables.STORE,
                  context.location()));
    }
  }
}
