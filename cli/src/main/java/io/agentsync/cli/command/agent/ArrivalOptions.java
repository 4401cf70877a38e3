package io.agentsync.cli.command.agent;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.DurationConverter;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.SuggestedCommand;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.SyncOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that {@code sync} and {@code arrive} share. */
final class ArrivalOptions {

  /** The pattern for agents that know how many they are, but not each other's names. */
  private static final String ANY_AGENTS =
      ". To let any N agents meet, have each agent run: sync-diag deliver ID --agent NAME;"
          + " and then: sync-diag gather ID --agent NAME --expect N";

  @Spec(Spec.Target.MIXEE)
  CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--agent",
      paramLabel = "AGENT",
      description = "Name of the arriving agent (default: $$AGENT_SYNC_AGENT).")
  Optional<String> agent = Optional.empty();

  @Option(
      names = "--with",
      split = ",",
      paramLabel = "AGENT",
      description =
          "Comma-separated list of the other agents to wait for (default: the team that was"
              + " declared or last used at this sync point).")
  Set<String> others = Set.of();

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description =
          "How long the other agents have to arrive. The first agent to arrive sets the deadline"
              + " for everyone (default: 30s for `sync`, 30m for `arrive`; without --with, the"
              + " sync point's last timeout). An agent that joins an open wait takes over its"
              + " deadline. If it gives a timeout, that counts from its own arrival, and can only"
              + " shorten the wait. Requires --with.")
  Optional<Duration> timeout = Optional.empty();

  @Option(
      names = "--at-least",
      paramLabel = "N",
      description =
          "Continue at the deadline if at least N agents have arrived. If any agent is"
              + " missing, the outcome is FORCED.")
  Optional<Integer> atLeast = Optional.empty();

  @Option(
      names = "--payload",
      paramLabel = "JSON",
      description =
          "Data to pass to the other agents, who receive it with their result. Use @FILE to"
              + " read it from a file, or - to read it from stdin.")
  Optional<String> payload = Optional.empty();

  @Option(
      names = "--status",
      paramLabel = "STATUS",
      description =
          "Result of this agent's own work (default: OK). FAILED aborts the generation,"
              + " unless a quorum is set. ABSTAIN lets the others continue but does not count"
              + " toward a quorum.")
  Optional<ArrivalStatus> status = Optional.empty();

  @Option(
      names = "--round",
      paramLabel = "N",
      description =
          "Arrive for round N of the job or run, where round 1 is the first generation to"
              + " complete. If that round is already complete, print its outcome immediately."
              + " Requires a job or a run.")
  Optional<Integer> round = Optional.empty();

  /** Why the payload was rejected, if it was. */
  private Optional<String> payloadRejection = Optional.empty();

  /** Builds the options of an arrival, and records it for the other agents if they are invalid. */
  <T> T recordingRejection(Invocation call, String syncId, Supplier<T> options) {
    try {
      return options.get();
    } catch (CommandException | InvalidRequestException e) {
      // A message about --with repeats the command line, and with it the payload.
      String reason =
          others.stream().allMatch(Names::allowed)
              ? payloadRejection.orElse(String.valueOf(e.getMessage()))
              : "--with contains an invalid agent ID";
      RejectedArrivals.record(call, syncId, agent, reason);
      throw e;
    }
  }

  /** Converts the options for the SDK, rejecting combinations that would have no effect. */
  SyncOptions.Builder checked(Invocation call) {
    others.forEach(name -> checkListed(spec, "--with", name));
    requireOthersFor("--timeout", timeout, "timeout");
    if (round.isPresent() && call.scope().run().isEmpty()) {
      throw CommandException.usage(
          "--round needs --run or --job, because rounds are counted within a run or job");
    }
    SyncOptions.Builder options = SyncOptions.builder();
    timeout.ifPresent(options::timeout);
    atLeast.ifPresent(options::atLeast);
    status.ifPresent(options::status);
    round.ifPresent(options::round);
    payload.map(given -> readPayload(call, given)).ifPresent(options::payload);
    return options;
  }

  private Object readPayload(Invocation call, String given) {
    PayloadSource source = new PayloadSource(call, given);
    if (status.equals(Optional.of(ArrivalStatus.FAILED))) {
      return source.readForFailure();
    }
    try {
      return source.readWithHint(spec);
    } catch (CommandException e) {
      payloadRejection = Optional.of(source.rejection());
      throw e;
    }
  }

  /** Rejects an invalid ID in a list, with a hint if the list has the wrong separator. */
  static void checkListed(CommandSpec spec, String option, String name) {
    try {
      Names.require("agent ID", name);
    } catch (InvalidRequestException e) {
      List<String> parts = List.of(name.strip().split("[\\s;]+", -1));
      if (parts.size() < 2 || !parts.stream().allMatch(Names::allowed)) {
        throw e;
      }
      String list = String.join(",", parts);
      List<String> words =
          SuggestedCommand.withValue(spec, option, value -> value.replace(name, list));
      throw CommandException.usage(
          "%s To name several agents, separate them with commas: %s"
              .formatted(e.getMessage(), SuggestedCommand.of(words)));
    }
  }

  /** Points out that {@code --with} named only the agent itself, which is probably a mistake. */
  void noteIfAlone(Invocation call, String agent, Set<String> required) {
    if (!others.isEmpty() && required.equals(Set.of(agent))) {
      call.messages()
          .printNote("%s did not wait, because --with names no other agent".formatted(agent));
    }
  }

  /** Rejects an option that is ignored without {@code --with}, where the declaration applies. */
  void requireOthersFor(String option, Optional<?> value, String own) {
    if (others.isEmpty() && value.isPresent()) {
      throw CommandException.usage(
          "%s needs --with; otherwise, the sync point's declared %s applies%s"
              .formatted(option, own, option.equals("--quorum") ? ANY_AGENTS : ""));
    }
  }
}
