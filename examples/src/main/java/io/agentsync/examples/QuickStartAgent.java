package io.agentsync.examples;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.stream.LongStream;

/**
 * One agent in its own process, which does some work and then waits for the other agents.
 *
 * <p>{@code QuickStartAgent STORE AGENT SYNC-POINT AGENT,AGENT,... [TIMEOUT-SECONDS]}
 */
public final class QuickStartAgent {

  private QuickStartAgent() {}

  /** Runs one agent. Exits with 0 if all agents have arrived. */
  public static void main(String[] args) throws Exception {
    if (args.length < 4) {
      System.err.println(
          "Usage: QuickStartAgent STORE AGENT SYNC-POINT AGENT,AGENT,... [TIMEOUT-SECONDS]");
      System.exit(2);
    }
    Duration timeout = Duration.ofSeconds(args.length > 4 ? Long.parseLong(args[4]) : 60);
    try (AgentSynchronizer sync = AgentSynchronizer.open(args[0]);
        Agent agent = sync.agent(args[1]).role("counter").with(args[3].split(",", -1)).join()) {
      say(agent, "counted %d primes".formatted(primesBelow(200_000)));
      say(agent, "is waiting at " + args[2]);
      SyncResult result = agent.at(args[2]).within(timeout).meet();
      String all = String.join(", ", result.arrived());
      say(agent, "is continuing: %s met in generation %d".formatted(all, result.generation()));
    } catch (SyncFailedException e) {
      System.err.println(e.getMessage());
      System.exit(1);
    }
  }

  private static void say(Agent agent, String what) {
    // printf writes a line in pieces, which would mix with the lines of other processes.
    System.out.println(
        "[%s, pid %d] %s".formatted(agent.name(), ProcessHandle.current().pid(), what));
  }

  private static long primesBelow(int limit) {
    return LongStream.range(2, limit).filter(QuickStartAgent::prime).count();
  }

  private static boolean prime(long number) {
    return LongStream.rangeClosed(2, (long) Math.sqrt((double) number))
        .noneMatch(d -> number % d == 0);
  }
}
