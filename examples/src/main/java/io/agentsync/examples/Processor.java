package io.agentsync.examples;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Phases;
import io.agentsync.model.SyncResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A member of a team that divides the files in the directory inbox among its members, and deletes
 * them. ann and bob are the named members, and any other name is a guest, which leaves once the
 * file AGENT.leave exists. The guide "Long-lived teams" explains it. It uses the store in {@code
 * AGENT_SYNC_STORE}.
 *
 * <p>{@code Processor AGENT}
 */
class Processor {
  private static final Set<String> NAMED = Set.of("ann", "bob");

  private Processor() {}

  public static void main(String[] args) throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open()) {
      sync.agent(args[0]).run(Processor::run);
    }
  }

  private static void run(Agent me) throws IOException, InterruptedException {
    boolean isGuest = !NAMED.contains(me.name());
    Phases phases =
        isGuest ? me.joinPhasesAsGuest("plan", "work") : me.joinPhases(NAMED, "plan", "work");
    while (phases.members().contains(me.name()) && !isDone(phases)) {
      if (isGuest && Files.deleteIfExists(Path.of(me.name() + ".leave"))) {
        phases.leave(); // This phase is its last.
      }
      if (phases.current().equals("work")) {
        processShare(me.name(), phases);
      }
      boolean plans = phases.current().equals("plan") && me.name().equals("ann");
      SyncResult result = plans ? phases.advanceWith(nextItems()) : phases.advance();
      result.excused().forEach(it -> System.out.println(it + " was excused"));
    }
  }

  private static List<String> nextItems() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("inbox"))) {
      return files.map(it -> it.getFileName().toString()).sorted().limit(12).toList();
    }
  }

  private static Optional<List<String>> items(Phases phases) {
    return phases.resultOf("plan").flatMap(it -> it.payload("ann", String[].class)).map(List::of);
  }

  private static boolean isDone(Phases phases) {
    return phases.current().equals("plan") && items(phases).equals(Optional.of(List.of()));
  }

  private static void processShare(String name, Phases phases)
      throws IOException, InterruptedException {
    List<String> items = items(phases).orElse(List.of());
    List<String> members = List.copyOf(phases.members());
    List<String> share = new ArrayList<>();
    for (int i = members.indexOf(name); i < items.size(); i += members.size()) {
      share.add(items.get(i));
    }
    Thread.sleep(200L * share.size()); // Do the real work here.
    System.out.println("Round " + phases.round() + " " + members + ": " + name + " did " + share);
    for (String item : share) {
      Files.deleteIfExists(Path.of("inbox", item));
    }
  }
}
