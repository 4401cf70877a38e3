package io.agentsync.cli.health;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SynchronizedAgent;
import io.agentsync.model.Durability;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.AgentThreads;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Runs the Java agents of {@link RealEndingsTest} that end in the same way, each in its own store.
 */
public final class EndingAgentsMain {
  private EndingAgentsMain() {}

  /**
   * Takes the ending, and then four arguments for each agent: its directory, its kind, its name,
   * and whether it is in a job.
   */
  public static void main(String[] args) throws InterruptedException {
    if (args[0].equals("exit")) {
      AgentThreads.of(args[0]).start(() -> exitWithin(args, 1)).join();
    }
    List<Thread> agents = new ArrayList<>();
    for (int i = 1; i < args.length; i += 4) {
      int first = i;
      agents.add(
          AgentThreads.of(first / 4)
              .start(() -> live(args, first, EndingAgentsMain::awaitEndOfInput)));
    }
    for (Thread agent : agents) {
      agent.join();
    }
  }

  /** Only one thread can begin the exit of a JVM, so each agent runs inside the one before it. */
  private static void exitWithin(String[] args, int first) {
    if (first == args.length) {
      awaitEndOfInput();
      System.exit(1);
    }
    live(args, first, () -> exitWithin(args, first + 4));
  }

  private static void live(String[] args, int first, Runnable work) {
    Path directory = Path.of(args[first]);
    SiteAgent.Kind kind = SiteAgent.Kind.valueOf(args[first + 1]);
    String name = args[first + 2];
    Scope scope = Boolean.parseBoolean(args[first + 3]) ? Scope.ofJob("j") : Scope.NONE;
    Set<String> team = Set.copyOf(Site.TEAM);
    String[] phases = Site.PHASES.toArray(String[]::new);
    try (AgentSynchronizer root =
        AgentSynchronizer.builder()
            .store(directory.resolve("store").toString())
            .durability(Durability.PROCESS)
            .build()) {
      if (kind == SiteAgent.Kind.BLOCKS) {
        InternalAccess.in(root, scope)
            .agent(name)
            .run(me -> {
              if (team.contains(name)) {
                me.joinPhases(team, phases);
              }
              throw errorAfter(work, directory);
            });
      } else {
        new SynchronizedAgent(name, InternalAccess.in(root, scope)) {
          @Override
          protected boolean validateConfig() {
            return true;
          }

          @Override
          protected Map<String, Object> run() throws Exception {
            if (team.contains(name)) {
              joinPhases(team, phases);
            }
            throw errorAfter(work, directory);
          }
        }.execute();
      }
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private static RuntimeException errorAfter(Runnable work, Path directory) throws IOException {
    Files.createFile(directory.resolve("up"));
    work.run();
    return new IllegalStateException("boom");
  }

  private static void awaitEndOfInput() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
