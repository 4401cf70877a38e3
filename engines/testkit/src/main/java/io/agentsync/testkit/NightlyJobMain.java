package io.agentsync.testkit;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.model.Durability;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.StoreUnreachableException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A child process of {@link TortureNights}. It takes the commands {@code run INPUT...} and {@code
 * trim}, reports each call, and then the end of the command.
 */
final class NightlyJobMain {

  private NightlyJobMain() {}

  /** Takes the location of the store. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    try (AgentSynchronizer sync =
            AgentSynchronizer.builder().store(arguments[0]).durability(Durability.PROCESS).build();
        SyncJob job = sync.job(NightlyJob.ID)) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        List<String> words = List.of(line.split(" ", -1));
        if (words.get(0).equals("run")) {
          NightlyJob.run(job, words.subList(1, words.size()), System.out::println);
        } else {
          trim(sync);
        }
        System.out.println(TortureNights.DONE);
      }
    }
  }

  private static void trim(AgentSynchronizer sync) {
    try {
      NightlyJob.trim(sync);
    } catch (StoreBusyException | StoreUnreachableException e) {
      // The server has restarted, or a killed cleanup still holds the lock. The test will retry.
    }
  }
}
