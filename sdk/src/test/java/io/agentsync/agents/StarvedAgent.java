package io.agentsync.agents;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A process without free file descriptors, for {@link StarvedAgentTest}: its agent comes to one
 * sync point while none is free, to the next while one is, and so on. Then it has enough again, and
 * comes to all of them once more.
 */
final class StarvedAgent {

  static final int POINTS = 10;

  private final AgentSynchronizer synchronizer;
  private final Deque<InputStream> open = new ArrayDeque<>();

  private StarvedAgent(AgentSynchronizer synchronizer) {
    this.synchronizer = synchronizer;
  }

  /** Runs in a process with a low limit; takes the store. Says how often the agent could go on. */
  public static void main(String[] args) throws Exception {
    loadClasses();
    try (AgentSynchronizer synchronizer = AgentSynchronizer.open(Path.of(args[0]))) {
      StarvedAgent agent = new StarvedAgent(synchronizer);
      agent.goesOnAt("warm");
      int starved = 0;
      for (int free = 0; free < POINTS; free++) {
        agent.leaveFree(free);
        starved += agent.goesOnAt("p" + free) ? 1 : 0;
      }
      agent.leaveFree(agent.open.size());
      int fed = 0;
      for (int free = 0; free < POINTS; free++) {
        fed += agent.goesOnAt("p" + free) ? 1 : 0;
      }
      System.out.println("starved " + starved + ", fed " + fed);
    }
  }

  /**
   * Loads all classes of the library, as far as they are files, which could not be opened later.
   */
  private static void loadClasses() throws Exception {
    Path root =
        Path.of(
            AgentSynchronizer.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(StarvedAgent::isClass).toList()) {
        String name = root.relativize(file).toString().replace('/', '.');
        Class.forName(name.substring(0, name.length() - ".class".length()));
      }
    }
  }

  private static boolean isClass(Path file) {
    return file.toString().endsWith(".class") && !file.endsWith("module-info.class");
  }

  private void leaveFree(int free) throws IOException {
    try {
      while (true) {
        open.add(new FileInputStream("/dev/null"));
      }
    } catch (IOException full) {
      for (int i = 0; i < free; i++) {
        open.remove().close();
      }
    }
  }

  private boolean goesOnAt(String point) throws InterruptedException {
    try {
      SyncResult result = synchronizer.meet(point, "a", Set.of("a"), SyncOptions.none());
      return result.success();
    } catch (StoreException e) {
      return false;
    }
  }
}
