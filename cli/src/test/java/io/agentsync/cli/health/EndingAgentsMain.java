package io.agentsync.cli.health;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgent;
import io.agentsync.model.Durability;
import io.agentsync.model.text.Scope;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/**
 * Runs the Java agents of {@link RealEndingsTest} that end in the same way, each in its own store.
 */
public final class EndingAgentsMain {
  private EndingAgentsMain() {}

  /**
   * Takes four arguments for each agent: its directory, its kind, its name, and whether it is in a
   * job.
   */
  public static void main(String[] args) {
    for (int i = 0; i < args.length; i += 4) {
      Path directory = Path.of(args[i]);
      SiteAgent.Kind kind = SiteAgent.Kind.valueOf(args[i + 1]);
      String name = args[i + 2];
      Scope scope = Boolean.parseBoolean(args[i + 3]) ? Scope.ofJob("j") : Scope.NONE;
      new Thread(() -> live(directory, kind, name, scope)).start();
    }
  }

  private static void live(Path directory, SiteAgent.Kind kind, String name, Scope scope) {
    Set<String> team = Set.copyOf(Site.TEAM);
    String[] phases = Site.PHASES.toArray(String[]::new);
    try (AgentSynchronizer root =
        AgentSynchronizer.builder()
            .store(directory.resolve("store").toString())
            .durability(Durability.PROCESS)
            .build()) {
      if (kind == SiteAgent.Kind.BLOCKS) {
        root.in(scope)
            .agent(name)
            .run(
                me -> {
                  if (team.contains(name)) {
                    me.joinPhases(team, phases);
                  }
                  throw awaitError(directory);
                });
      } else {
        new SynchronizedAgent(name, root.in(scope)) {
          @Override
          protected boolean validateConfig() {
            return true;
          }

          @Override
          protected Map<String, Object> run() throws Exception {
            if (team.contains(name)) {
              joinPhases(team, phases);
            }
            throw awaitError(directory);
          }
        }.execute();
      }
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** Works until the end of standard input. */
  private static RuntimeException awaitError(Path directory) throws IOException {
    Files.createFile(directory.resolve("up"));
    System.in.transferTo(OutputStream.nullOutputStream());
    return new IllegalStateException("boom");
  }
}
