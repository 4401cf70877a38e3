package io.agentsync.cli.command;

import io.agentsync.cli.render.JsonText;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.SyncOptions;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that every arrival has, whether it waits or not. */
final class ArrivalOptions {

  @Spec(Spec.Target.MIXEE)
  CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--agent",
      paramLabel = "A",
      description = "Agent that arrives (default: $$AGENT_SYNC_AGENT).")
  Optional<String> agent = Optional.empty();

  @Option(
      names = "--with",
      split = ",",
      paramLabel = "B",
      description =
          "Other required agents, separated by commas (default: as declared or last used).")
  Set<String> others = Set.of();

  @Option(
      names = "--timeout",
      paramLabel = "D",
      converter = DurationConverter.class,
      description = "Maximum time from the first arrival (default: 30s; for arrive, 30m).")
  Optional<Duration> timeout = Optional.empty();

  @Option(
      names = "--at-least",
      paramLabel = "K",
      description = "Number of agents that is enough at the deadline (default: all).")
  Optional<Integer> atLeast = Optional.empty();

  @Option(
      names = "--payload",
      paramLabel = "JSON",
      description =
          "Data for the other agents, part of their result. @FILE reads it from a file, - from standard input.")
  Optional<String> payload = Optional.empty();

  @Option(
      names = "--status",
      paramLabel = "S",
      description = "Result of the agent's work: ${COMPLETION-CANDIDATES} (default: OK).")
  Optional<ArrivalStatus> status = Optional.empty();

  @Option(
      names = "--round",
      paramLabel = "K",
      description =
          "Number of the completed generation within the run (default: the agent's next).")
  Optional<Integer> round = Optional.empty();

  /** Returns the options for the library, or refuses combinations that have no effect. */
  SyncOptions.Builder checked(Invocation call) {
    others.forEach(this::checkOther);
    requireOthersFor("--timeout", timeout, "timeout");
    if (round.isPresent() && call.run().isEmpty()) {
      throw CommandException.usage(
          "--round needs --run or AGENT_SYNC_RUN: rounds are counted within a run");
    }
    SyncOptions.Builder options = SyncOptions.builder();
    timeout.ifPresent(options::timeout);
    atLeast.ifPresent(options::atLeast);
    status.ifPresent(options::status);
    round.ifPresent(options::round);
    payload.map(given -> readPayload(call, given)).ifPresent(options::payload);
    return options;
  }

  /** Reads the payload. A file name without {@code @}, or text without quotes, gets a hint. */
  private Object readPayload(Invocation call, String given) {
    if (status.equals(Optional.of(ArrivalStatus.FAILED))) {
      return new PayloadSource(call, given).readForFailure();
    }
    try {
      return new PayloadSource(call, given).read();
    } catch (CommandException e) {
      boolean file =
          given.matches("(?i)[^@{\\[\"].*\\.json")
              || (!given.startsWith("@")
                  && new File(call.directory().toAbsolutePath().toFile(), given).isFile())
              || (given.startsWith("/") && new File(given).isFile());
      if (!file && (given.equals("null") || !given.matches("\\p{L}.*"))) {
        throw e;
      }
      String meant = file ? "@" + given : JsonText.write(given);
      throw CommandException.usage(
          "--payload needs JSON or @FILE, and \"%s\" is neither%s"
              .formatted(
                  SuggestedCommand.shown(given),
                  SuggestedCommand.question(
                      SuggestedCommand.withValue(spec, "--payload", any -> meant))));
    }
  }

  /** Refuses an invalid name in {@code --with}, which may be a list with the wrong separator. */
  private void checkOther(String name) {
    try {
      Names.require("agent id", name);
    } catch (InvalidRequestException e) {
      List<String> parts = List.of(name.strip().split("[\\s;]+", -1));
      if (parts.size() < 2 || !parts.stream().allMatch(Names::allowed)) {
        throw e;
      }
      String list = String.join(",", parts);
      List<String> words =
          SuggestedCommand.withValue(spec, "--with", value -> value.replace(name, list));
      throw CommandException.usage(
          "%s For several agents, separate names with commas: %s"
              .formatted(e.getMessage(), SuggestedCommand.of(words)));
    }
  }

  /** Says that an agent has met only itself, which may be a slip. */
  void noteIfAlone(Invocation call, String agent, Set<String> required) {
    if (!others.isEmpty() && required.equals(Set.of(agent))) {
      call.printNote("%s waited for no other agent: --with names none".formatted(agent));
    }
  }

  /** Refuses an option that the declaration of the sync point decides. */
  void requireOthersFor(String option, Optional<?> value, String own) {
    if (others.isEmpty() && value.isPresent()) {
      throw CommandException.usage(
          "%s needs --with: without it, the declared %s applies".formatted(option, own));
    }
  }
}
