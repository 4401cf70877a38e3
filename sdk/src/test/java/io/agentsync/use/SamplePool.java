package io.agentsync.use;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Phases;
import io.agentsync.model.Check;
import io.agentsync.model.SyncResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Leaves a team with many guests at its second phase, and lets it continue in a later process. The
 * guests are waiting when the team begins, so they are in round 1. This file needs only the
 * library, so that it runs by itself with a release or in an engine's module.
 */
final class SamplePool {

  private static final List<String> GUESTS =
      IntStream.rangeClosed(1, 60).mapToObj("g%02d"::formatted).toList();
  private static final Duration LONG = Duration.ofMinutes(1);

  private SamplePool() {}

  /** Takes {@code fill STORE} or {@code describe STORE FILE}. Describing changes the store. */
  public static void main(String[] arguments) throws Exception {
    if (arguments[0].equals("fill")) {
      fill(open(arguments[1]));
      // Like SIGKILL, this runs no shutdown hook and closes nothing.
      Runtime.getRuntime().halt(0);
    }
    Files.write(Path.of(arguments[2]), describeAndContinue(arguments[1]));
  }

  private static void fill(AgentSynchronizer sync) throws Exception {
    List<Future<SyncResult>> guests = new ArrayList<>();
    for (Agent guest : registerGuests(sync)) {
      guests.add(start(() -> guest.joinPhasesAsGuest("plan", "work").advanceWith(guest.name())));
    }
    // No method tells when an applicant has written its note.
    Thread.sleep(10_000);
    var _ = join(sync.agent("ann").join()).advanceWith("the plan");
    for (Future<SyncResult> guest : guests) {
      var _ = guest.get();
    }
  }

  /** Returns the stored outcome, and where and with whom the team continues, one fact to a line. */
  static List<String> describeAndContinue(String store) throws Exception {
    try (AgentSynchronizer sync = open(store)) {
      // All register first, so that ann has no reason to excuse a killed guest.
      List<Future<String>> guests = new ArrayList<>();
      for (Agent guest : registerGuests(sync)) {
        guests.add(start(() -> advance(guest.joinPhasesAsGuest("plan", "work"))));
      }
      Phases phases = join(sync.agent("ann").join());
      List<String> facts = new ArrayList<>();
      facts.add("plan has " + new TreeMap<>(phases.resultOf("plan").orElseThrow().payloads()));
      facts.add("ann: " + advance(phases));
      TreeSet<String> ofGuests = new TreeSet<>();
      for (Future<String> guest : guests) {
        ofGuests.add(guest.get(LONG.toSeconds(), TimeUnit.SECONDS));
      }
      ofGuests.forEach(it -> facts.add("guests: " + it));
      facts.add(
          "problems: "
              + sync.checkUp().stream().filter(it -> it.grade() == Check.Grade.PROBLEM).toList());
      return facts;
    }
  }

  private static String advance(Phases phases) throws InterruptedException {
    String place = phases.current() + " " + phases.round();
    SyncResult result = phases.advance();
    return "%s is %s with %s".formatted(place, result.outcome(), new TreeSet<>(result.arrived()));
  }

  private static Phases join(Agent ann) throws InterruptedException {
    Phases phases = ann.joinPhases(Set.of("ann"), "plan", "work");
    phases.dropGuestsAfter(Duration.ofHours(1));
    return phases;
  }

  private static List<Agent> registerGuests(AgentSynchronizer sync) throws InterruptedException {
    List<Agent> guests = new ArrayList<>();
    for (String name : GUESTS) {
      guests.add(sync.agent(name).join());
    }
    return guests;
  }

  private static <T> Future<T> start(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    Thread.ofPlatform().daemon().name("guest").start(task);
    return task;
  }

  private static AgentSynchronizer open(String store) {
    return AgentSynchronizer.builder().store(store).timeout(LONG).build();
  }
}
