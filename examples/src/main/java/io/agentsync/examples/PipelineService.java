package io.agentsync.examples;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Phases;
import io.agentsync.SynchronizedAgent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A service that finds its team in the registry, and can be killed and restarted at any time. Its
 * role is the phase in which it works. It uses the store in {@code AGENT_SYNC_STORE}.
 *
 * <p>Each member waits until its lookup finds exactly the team's size. The team therefore cannot
 * grow, shrink or have a spare while it runs. To change it, restart every member.
 *
 * <p>{@code PipelineService AGENT collect|process|publish TEAM_SIZE}
 */
class PipelineService extends SynchronizedAgent {
  private static final String[] PHASES = {"collect", "process", "publish"};
  private final AgentSynchronizer sync;
  private final String role;
  private final int teamSize;

  PipelineService(String name, String role, int teamSize, AgentSynchronizer sync) {
    super(name, sync);
    this.sync = sync;
    this.role = role;
    this.teamSize = teamSize;
  }

  @Override
  protected String role() {
    return role;
  }

  @Override
  protected Set<String> syncCapabilities() {
    return Set.of("pipeline");
  }

  @Override
  protected boolean validateConfig() {
    return List.of(PHASES).contains(role);
  }

  @Override
  protected Map<String, Object> run() throws InterruptedException {
    Phases phases = joinPhases(findTeam(), PHASES);
    while (true) {
      if (phases.current().equals(role)) {
        Thread.sleep(200); // Do the real work here. A restart may repeat it.
        System.out.println(getName() + " finished " + role + " in round " + phases.round());
      }
      phases.advance();
    }
  }

  /**
   * Each member looks at another moment, so only the complete team is the same for all. The search
   * has no timeout, because members that give up and restart could miss each other.
   */
  private Set<String> findTeam() throws InterruptedException {
    String reported = "";
    while (true) {
      List<String> found = sync.registry().getAgentsWithSyncCapability("pipeline");
      String report =
          "found %d of %d agents: %s".formatted(found.size(), teamSize, String.join(", ", found));
      if (found.size() == teamSize) {
        reportDoing(report); // This ends the announced minute.
        return Set.copyOf(found);
      }
      // Each report starts the minute again, so repeating one would keep the health check silent.
      if (!report.equals(reported)) {
        reportDoing(report, Duration.ofMinutes(1));
        reported = report;
      }
      Thread.sleep(200);
    }
  }

  public static void main(String[] args) throws Exception {
    try (var sync = AgentSynchronizer.builder().timeout(Duration.ofMinutes(1)).build()) {
      var service = new PipelineService(args[0], args[1], Integer.parseInt(args[2]), sync);
      service.waitForName(refusal -> System.err.println(refusal.getMessage()));
      service.execute();
    }
  }
}
