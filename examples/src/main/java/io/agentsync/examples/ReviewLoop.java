package io.agentsync.examples;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Phases;
import io.agentsync.SyncJob;
import io.agentsync.SynchronizedAgent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A writer or one of two reviewers, who revise a document until both reviewers approve. Any of them
 * can be restarted. This is the program of the guide "Long-lived teams". It uses the store in
 * {@code AGENT_SYNC_STORE}, and the document's name as the job ID.
 *
 * <p>{@code ReviewLoop writer|facts|style DOCUMENT}
 */
class ReviewLoop extends SynchronizedAgent {
  private static final Set<String> TEAM = Set.of("writer", "facts", "style");
  private static final List<String> REVIEWERS = List.of("facts", "style");
  private static final int MAX_ROUNDS = 5;

  record Verdict(boolean approved, String comment) {}

  private final String document;

  ReviewLoop(String name, SyncJob job) {
    super(name, job.synchronizer());
    this.document = job.id();
  }

  @Override
  protected boolean validateConfig() {
    return TEAM.contains(getName());
  }

  @Override
  protected Map<String, Object> run() throws InterruptedException {
    boolean isWriter = getName().equals("writer");
    Phases phases = joinPhases(TEAM, "draft", "review");
    while (phases.round() <= MAX_ROUNDS && !approved(phases)) {
      Optional<String> draft = draft(phases);
      if (phases.current().equals("draft") && isWriter) {
        phases.advanceWith(write(draft, verdicts(phases)));
      } else if (phases.current().equals("review") && !isWriter && draft.isPresent()) {
        phases.advanceWith(review(draft.get()));
      } else {
        phases.advance(); // This member has nothing to do in this phase.
      }
    }
    String outcome = approved(phases) ? "Approved" : "Not approved";
    long lastRound = phases.round() - 1;
    IO.println(outcome + " in round " + lastRound + ": " + draft(phases).orElse(""));
    return Map.of();
  }

  private static Optional<String> draft(Phases phases) {
    return phases.resultOf("draft").flatMap(result -> result.payload("writer", String.class));
  }

  private static List<Verdict> verdicts(Phases phases) {
    return REVIEWERS.stream()
        .map(name -> phases.resultOf("review").flatMap(it -> it.payload(name, Verdict.class)))
        .flatMap(Optional::stream)
        .toList();
  }

  private static boolean approved(Phases phases) {
    // Count the approvals, because a reviewer that was excused has no verdict.
    return verdicts(phases).stream().filter(Verdict::approved).count() == REVIEWERS.size();
  }

  private String write(Optional<String> draft, List<Verdict> verdicts) throws InterruptedException {
    IO.println(getName() + " is writing");
    Thread.sleep(1000); // Call your model here. This stand-in fixes one objection in each round.
    Optional<Verdict> objection = verdicts.stream().filter(it -> !it.approved()).findFirst();
    return draft.orElse("All about " + document + ".")
        + objection.map(it -> " Fixed the " + it.comment() + ".").orElse("");
  }

  private Verdict review(String draft) throws InterruptedException {
    IO.println(getName() + " is reviewing");
    Thread.sleep(1000); // Call your model here.
    return new Verdict(draft.contains("Fixed the " + getName()), getName());
  }

  public static void main(String[] args) throws Exception {
    Duration timeout = Duration.ofMinutes(10);
    try (AgentSynchronizer sync = AgentSynchronizer.builder().timeout(timeout).build();
        SyncJob job = sync.job(args[1])) {
      ReviewLoop member = new ReviewLoop(args[0], job);
      member.waitForName(refusal -> System.err.println(refusal.getMessage()));
      member.execute();
    }
  }
}
