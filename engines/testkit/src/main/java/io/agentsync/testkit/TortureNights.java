package io.agentsync.testkit;

import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs a {@link NightlyJob} in one process and its cleanups in another, and kills both. Each night
 * replaces one input, which never returns.
 */
final class TortureNights implements AutoCloseable {

  static final String DONE = "done";

  private static final int INPUTS = 6;

  private final String location;
  private final Random random;
  private final boolean hasLargeResults;
  private final List<String> inputs = new ArrayList<>();

  /** The inputs of the runs that have returned. */
  private final Set<String> finished = new HashSet<>();

  private final List<String> violations = new ArrayList<>();
  private ClientProcess program;
  private ClientProcess cleanup;
  private int made;

  /** How long the last undisturbed command took, so that kills hit every part of one. */
  private long runNanos = 1;

  private long trimNanos = 1;

  TortureNights(String location, Random random) throws IOException {
    this.location = location;
    this.random = random;
    try (JournalStore store = Engines.open(location, Durability.PROCESS)) {
      this.hasLargeResults = store.holdsLargeResults();
    }
    while (inputs.size() < INPUTS) {
      inputs.add(newInput());
    }
    this.program = start();
    this.cleanup = start();
  }

  /** Plays quiet nights, some in which the run races with the cleanup, and one with a kill. */
  void disturb() throws IOException, InterruptedException {
    for (int i = 0; i < 2; i++) {
      quietNight();
    }
    for (int i = 0; i < 3; i++) {
      race();
      awaitRun();
      awaitTrim();
    }
    if (random.nextInt(3) == 0) {
      race();
      pause(runNanos);
      program.signal("KILL");
      program.remainingAnswers().forEach(this::check);
      program.close();
      program = start();
      awaitTrim();
    } else {
      beginRun();
      awaitRun();
      cleanup.say("trim");
      pause(trimNanos);
      cleanup.close();
      cleanup = start();
    }
  }

  /** Returns what has gone wrong. The job must shrink to what its last run has used. */
  List<String> finish() throws InterruptedException {
    // After a kill, the first night may only replay, which outdates nothing.
    quietNight();
    quietNight();
    // One cleanup may not be enough. A killed cleanup holds its lock until its session expires. And
    // if a cleanup's clock is behind the server's, the last run seems to end in the future.
    long end = System.nanoTime() + 3 * Eventually.MAX_WAIT.toNanos();
    try (JournalStore store = Engines.open(location, Durability.PROCESS)) {
      while (excess(store).isPresent() && System.nanoTime() - end < 0) {
        cleanup.say("trim");
        awaitTrim();
      }
      excess(store).ifPresent(violations::add);
    }
    return violations;
  }

  /** Describes the job, if it has more than its last run has used. */
  private Optional<String> excess(JournalStore store) {
    Optional<String> job = Optional.of(NightlyJob.ID);
    int agents = store.list(new Space("jobagents", job)).size();
    int large = store.list(new Space("jobresults", job)).size();
    // The program and the lead have journals too.
    return agents > INPUTS + 2 || large > inputs.stream().filter(NightlyJob::isLarge).count()
        ? Optional.of("%d agents and %d large results are left".formatted(agents, large))
        : Optional.empty();
  }

  private void quietNight() throws InterruptedException {
    long begin = System.nanoTime();
    beginRun();
    awaitRun();
    runNanos = System.nanoTime() - begin;
    cleanup.say("trim");
    awaitTrim();
    trimNanos = System.nanoTime() - begin - runNanos;
  }

  /** Leaves something outdated, and starts the next run while a cleanup is trimming that. */
  private void race() throws InterruptedException {
    beginRun();
    awaitRun();
    cleanup.say("trim");
    pause(trimNanos);
    beginRun();
  }

  private void beginRun() {
    // What a killed run has computed and no lead has collected would stay for good.
    if (finished.containsAll(inputs)) {
      inputs.set(random.nextInt(INPUTS), newInput());
    }
    program.say("run " + String.join(" ", inputs));
  }

  private void awaitRun() throws InterruptedException {
    for (String line = program.answer(); !line.equals(DONE); line = program.answer()) {
      check(line);
    }
    finished.addAll(inputs);
  }

  private void awaitTrim() throws InterruptedException {
    String line = cleanup.answer();
    while (!line.equals(DONE)) {
      line = cleanup.answer();
    }
  }

  private void check(String call) {
    if (finished.contains(call)) {
      violations.add(call + " was computed again");
    }
  }

  private String newInput() {
    return (hasLargeResults && random.nextInt(4) == 0 ? "large" : "note") + made++;
  }

  private void pause(long mostNanos) {
    LockSupport.parkNanos(random.nextLong(mostNanos + 1));
  }

  private ClientProcess start() throws IOException {
    return ClientProcess.start(List.of(), NightlyJobMain.class, List.of(location));
  }

  @Override
  public void close() {
    program.close();
    cleanup.close();
  }
}
