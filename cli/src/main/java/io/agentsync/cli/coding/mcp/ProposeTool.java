package io.agentsync.cli.coding.mcp;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.model.Proposal;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The {@code propose} tool, which asks the user whether the team may continue without a missing
 * agent. It shows a form if the client supports forms, and otherwise returns a command for the user
 * to run. Only the user can excuse the agent.
 *
 * @param commands adds the store to the commands in a text
 */
record ProposeTool(
    AgentSynchronizer synchronizer,
    StoreAdmin admin,
    ClientAgents agents,
    UnaryOperator<Text> commands) {

  private static final String FIELD = "choice";
  private static final String WAIT = "Keep waiting";

  ToolAnswer call(ToolCall call) {
    ToolArguments arguments = call.arguments();
    String agent = arguments.name("agent");
    String without = arguments.name("without");
    WaitStatus wait = admin.reports().status(arguments.syncPoint());
    SyncStatus point = wait.status();
    Proposal proposal =
        new Proposal(
            point.syncId(), point.run(), point.generation(), without, arguments.text("reason"));
    if (!point.open() || !point.missing().contains(without)) {
      return ToolAnswer.failure(
          "%sNothing was done: %s is not waiting for %s.%s Call %s again."
              .formatted(
                  arguments.notes(),
                  place(wait),
                  without,
                  point.missing().isEmpty() || !point.open()
                      ? ""
                      : " Missing: %s.".formatted(Phrases.list(point.missing())),
                  waitingTool(proposal)));
    }
    agents.register(agent, call);
    synchronizer.registry().propose(agent, proposal);

    // The key keeps a late answer from counting for the next generation or round.
    long first = wait.phase().isPresent() ? wait.firstGeneration() : point.generation();
    String key = "%s#%d without %s".formatted(point.syncId(), first, without);
    String loss = lostPayload(wait, without);
    Optional<Map<?, ?>> answer = call.request().inputResponse(key);
    if (answer.isEmpty() && call.canAsk()) {
      return ToolAnswer.question(key, form(agent, proposal, loss));
    }
    // Some clients accept automatically, with an empty form.
    String choice =
        answer
            .filter(given -> "accept".equals(given.get("action")))
            .flatMap(given -> McpMessage.text(McpMessage.object(given, "content"), FIELD))
            .orElse("");
    return ToolAnswer.of(arguments.notes() + follow(choice, agent, proposal, place(wait), loss));
  }

  /** Carries out the user's choice, and returns the message for the agent. */
  private String follow(String choice, String agent, Proposal proposal, String place, String loss) {
    String without = proposal.without();
    if (choice.equals(WAIT)) {
      return "Your user chose to keep waiting for %s. Do not go on yet: call %s again."
          .formatted(without, waitingTool(proposal));
    }
    if (choice.equals(continueWithout(proposal))) {
      SyncRepair excuse =
          new SyncRepair.Excuse(
              without, Optional.of("proposed by %s: %s".formatted(agent, proposal.reason())));
      boolean excused =
          admin
              .reports()
              .repair(proposal.syncId(), proposal.generation(), excuse)
              .report()
              .effective();
      return (excused ? "Your user has excused %s from %s." : "%s is no longer missing from %s.")
              .formatted(without, place)
          + " Call %s again to find out whether to go on.".formatted(waitingTool(proposal));
    }
    Text accept = Text.syncDiag(admin.scope(), "excuse", generation(proposal), without);
    return "Your proposal was recorded. Tell your user about it, then call %s again. %s keeps waiting for %s unless your user accepts the proposal%s. Do not run the command yourself; give it to your user: %s"
        .formatted(waitingTool(proposal), place, without, loss, commands.apply(accept).toString());
  }

  private String waitingTool(Proposal proposal) {
    return synchronizer.gathers().status(proposal.syncId()).isPresent() ? "gather" : "meet";
  }

  /** Returns the question. It has no default, and its harmless answer comes first. */
  private static JsonFields form(String agent, Proposal proposal, String loss) {
    JsonFields choice =
        new JsonFields()
            .put("type", "string")
            .put("title", "What should the agents do?")
            .put("enum", List.of(WAIT, continueWithout(proposal)));
    return new JsonFields()
        .put(
            "message",
            "%s proposes continuing without %s at %s%s. Reason: %s"
                .formatted(agent, proposal.without(), proposal.syncId(), loss, proposal.reason()))
        .put(
            "requestedSchema",
            new JsonFields()
                .put("type", "object")
                .put("properties", new JsonFields().put(FIELD, choice))
                .put("required", List.of(FIELD)));
  }

  private static String continueWithout(Proposal proposal) {
    return "Continue without " + proposal.without();
  }

  private static String generation(Proposal proposal) {
    return proposal.syncId() + "#" + proposal.generation();
  }

  private static String place(WaitStatus wait) {
    return wait.status().syncId()
        + (wait.round().isPresent() ? " in " + wait.number() : "#" + wait.status().generation());
  }

  private String lostPayload(WaitStatus wait, String without) {
    if (wait.phase().isEmpty()) {
      return "";
    }
    SyncRepair excuse = new SyncRepair.Excuse(without, Optional.empty());
    return admin
        .reports()
        .previewRepair(wait.status().syncId(), 0, excuse)
        .lacking(Set.of(without))
        .toString();
  }
}
