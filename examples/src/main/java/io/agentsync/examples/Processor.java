package io.agentsync.examples;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Phases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A member of a team that divides the files in the directory inbox among its members, and deletes
 * them. ann and bob are the named members, and any other name is a guest, which leaves on SIGTERM.
 * The guide "A pool of workers" explains it. It uses the store in {@code AGENT_SYNC_STORE}.
 *
 * <p>{@code Processor AGENT txt|csv}
 */
class Processor {
  private static final Set<String> NAMED = Set.of("ann", "bob");

  record Plan(Map<String, List<String>> shares, boolean done) {}

  private Processor() {}

  public static void main(String[] args) throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open()) {
      sync.agent(args[0]).capabilities(args[1]).run(me -> run(me, sync));
    }
  }

  private static void run(Agent me, AgentSynchronizer sync)
      throws IOException, InterruptedException {
    Phases phases;
    if (NAMED.contains(me.name())) {
      phases = me.joinPhases(NAMED, "plan", "work");
      phases.dropGuestsAfter(Duration.ofSeconds(30));
    } else {
      phases = me.joinPhasesAsGuest("plan", "work");
      Runtime.getRuntime().addShutdownHook(new Thread(phases::leave));
    }
    while (phases.members().contains(me.name()) && !isDone(phases)) {
      if (phases.current().equals("work")) {
        processShare(me.name(), phases);
        phases.advance();
      } else if (me.name().equals("ann")) {
        phases.advanceWith(plan(sync, phases.members()));
      } else {
        phases.advance();
      }
    }
  }

  private static Plan plan(AgentSynchronizer sync, Set<String> members) throws IOException {
    List<String> inbox;
    try (Stream<Path> files = Files.list(Path.of("inbox"))) {
      inbox = files.map(it -> it.getFileName().toString()).sorted().toList();
    }
    Map<String, List<String>> shares = new TreeMap<>();
    for (String type : List.of("txt", "csv")) {
      List<String> able =
          sync.registry().getAgentsWithSyncCapability(type).stream()
              .filter(members::contains) // The lookup also finds agents that have yet to join.
              .toList();
      List<String> items = inbox.stream().filter(it -> it.endsWith(type)).limit(12).toList();
      for (int i = 0; i < items.size() && !able.isEmpty(); i++) {
        shares.computeIfAbsent(able.get(i % able.size()), _ -> new ArrayList<>()).add(items.get(i));
      }
    }
    return new Plan(shares, inbox.isEmpty());
  }

  private static Optional<Plan> lastPlan(Phases phases) {
    return phases.resultOf("plan").flatMap(it -> it.payload("ann", Plan.class));
  }

  private static boolean isDone(Phases phases) {
    return phases.current().equals("plan") && lastPlan(phases).filter(Plan::done).isPresent();
  }

  private static void processShare(String name, Phases phases)
      throws IOException, InterruptedException {
    List<String> share = lastPlan(phases).map(it -> it.shares().get(name)).orElse(List.of());
    Thread.sleep(200L * Math.max(1, share.size())); // Do the real work here.
    // printf writes a line in pieces, which would mix with the lines of other members.
    System.out.println(
        "Round %d %s: %s did %s".formatted(phases.round(), phases.members(), name, share));
    for (String item : share) {
      Files.deleteIfExists(Path.of("inbox", item));
    }
  }
}
