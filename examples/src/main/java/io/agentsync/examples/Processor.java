package io.agentsync.examples;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Phases;
import io.agentsync.model.SyncResult;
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
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A member of a team that divides the files in the directory inbox among its members, who ask a
 * model about each file. ann and bob are the named members, and any other name is a guest, which
 * leaves on SIGTERM. The guide "A pool of workers" explains it. It uses the store in {@code
 * AGENT_SYNC_STORE}.
 *
 * <p>{@code Processor AGENT txt|csv}
 */
class Processor {
  private static final Set<String> NAMED = Set.of("ann", "bob");

  record Plan(Map<String, List<String>> shares, boolean done) {}

  record Answers(Map<String, String> byFile) {}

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
        phases.advanceWith(work(me.name(), phases));
      } else if (me.name().equals("ann")) {
        saveAnswers(phases);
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

  private static Answers work(String name, Phases phases) throws InterruptedException {
    List<String> share = lastPlan(phases).map(it -> it.shares().get(name)).orElse(List.of());
    if (share.isEmpty()) {
      Thread.sleep(200); // Keeps an idle team from spinning.
    }
    List<Callable<String>> calls = new ArrayList<>();
    share.forEach(file -> calls.add(() -> askModel(file)));
    Map<String, String> answers = new TreeMap<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<String>> replies = threads.invokeAll(calls, 20, TimeUnit.SECONDS);
      for (int i = 0; i < share.size(); i++) {
        Future<String> reply = replies.get(i);
        switch (reply.state()) {
          case SUCCESS -> answers.put(share.get(i), reply.resultNow());
          case FAILED -> System.err.println(share.get(i) + " failed: " + reply.exceptionNow());
          default -> System.err.println(share.get(i) + " timed out");
        }
      }
    }
    IO.println(
        "Round %d %s: %s did %s"
            .formatted(phases.round(), phases.members(), name, answers.keySet()));
    return new Answers(answers);
  }

  private static String askModel(String file) throws InterruptedException {
    Thread.sleep(1000); // Call your model here.
    return "A summary of " + file;
  }

  private static void saveAnswers(Phases phases) throws IOException {
    Optional<SyncResult> work = phases.resultOf("work");
    if (work.isEmpty()) {
      return;
    }
    Path saved = Files.createDirectories(Path.of("answers"));
    for (String member : work.get().payloads().keySet()) {
      Answers answers = work.get().payload(member, Answers.class).orElseThrow();
      for (Map.Entry<String, String> answer : answers.byFile().entrySet()) {
        Files.writeString(saved.resolve(answer.getKey()), answer.getValue());
        Files.deleteIfExists(Path.of("inbox", answer.getKey()));
      }
    }
  }
}
