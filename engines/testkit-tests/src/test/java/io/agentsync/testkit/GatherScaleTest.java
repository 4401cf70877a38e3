package io.agentsync.testkit;

import static io.agentsync.testkit.GatherScaleMain.LEAD;
import static io.agentsync.testkit.GatherScaleMain.RESULT_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The cost of a gather grows with the number of workers, not with its square. This test needs an
 * idle machine, because a lead also reads heartbeats in every second that it waits.
 */
@Tag("needs-time")
@Tag("needs-idle-machine")
class GatherScaleTest {

  @TempDir private Path directory;

  @Test
  void aThousandWorkersReadAtMostFifteenTimesAsMuchAsAHundred() throws Exception {
    long hundred = bytesRead(100);

    assertThat(bytesRead(1_000)).isLessThanOrEqualTo(15 * hundred);
  }

  /** Returns how many bytes the lead's process and four processes of workers read in a store. */
  private long bytesRead(int workers) throws Exception {
    Path store = directory.toRealPath().resolve("store-" + workers);
    Map<String, Long> bytes = new TreeMap<>();
    List<ClientProcess> processes = new ArrayList<>();
    try (AgentSynchronizer observer = AgentSynchronizer.open(store)) {
      for (int number = 0; number <= LEAD; number++) {
        List<String> arguments =
            List.of("" + store, store + "-" + number + ".jfr", "" + workers, "" + number);
        processes.add(ClientProcess.start(List.of(), GatherScaleMain.class, arguments));
      }
      for (ClientProcess process : processes) {
        process.answer();
      }
      processes.get(LEAD).say("go");
      assertThat(Eventually.so(() -> observer.gathers().status("g").isPresent())).isTrue();
      processes.subList(0, LEAD).forEach(process -> process.say("go"));
      for (ClientProcess process : processes) {
        assertThat(process.hasAnswered(Duration.ofMinutes(5))).isTrue();
        for (String figure : process.records()) {
          String[] parts = figure.split("=", 2);
          bytes.merge(parts[0], Long.parseLong(parts[1]), Long::sum);
        }
      }
    } finally {
      processes.forEach(ClientProcess::close);
    }
    if (!"full".equals(System.getProperty("agentsync.torture"))) {
      // These reads grow with the time that the machine takes, which must not fail an unrelated
      // change.
      bytes.keySet().removeAll(List.of("sessions", "activity"));
    }
    long total = bytes.values().stream().mapToLong(Long::longValue).sum();
    System.out.printf("%d workers: %d bytes read, %s%n", workers, total, bytes);
    // The lead alone reads every result, so less would mean that the recording misses reads.
    assertThat(bytes.get("gathers")).isGreaterThan((long) workers * RESULT_BYTES);
    return total;
  }
}
