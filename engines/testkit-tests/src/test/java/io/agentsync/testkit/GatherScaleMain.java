package io.agentsync.testkit;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.Durability;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

/**
 * A process of {@link GatherScaleTest}. Its arguments are the store, a file for the recording, the
 * number of workers, and its own number. It prints "ready", waits for a line, does its part, and
 * prints how many bytes it has read from each directory of the store.
 */
final class GatherScaleMain {

  /** The number of processes with workers, which is also the number of the lead's process. */
  static final int LEAD = 4;

  static final int RESULT_BYTES = 1024;

  private GatherScaleMain() {}

  public static void main(String[] args) throws Exception {
    Path store = Path.of(args[0]);
    Path events = Path.of(args[1]);
    int process = Integer.parseInt(args[3]);
    List<String> workers =
        IntStream.range(0, Integer.parseInt(args[2]))
            .filter(number -> process == LEAD || number % LEAD == process)
            .mapToObj(number -> "worker-" + number)
            .toList();
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileRead").withoutThreshold().withoutStackTrace();
      recording.start();
      try (AgentSynchronizer sync =
          AgentSynchronizer.builder().store(store).durability(Durability.PROCESS).build()) {
        System.out.println("ready");
        if (System.in.read() < 0) {
          return;
        }
        if (process == LEAD) {
          lead(sync, workers);
        } else {
          work(sync, workers);
        }
      }
      recording.dump(events);
    }
    System.out.println(
        bytesRead(events, store).entrySet().stream()
            .map(it -> it.getKey() + "=" + it.getValue())
            .collect(Collectors.joining(",")));
  }

  private static void lead(AgentSynchronizer sync, List<String> workers) throws Exception {
    sync.agent("lead")
        .run(
            me -> me.gather("g", String.class).from(workers).within(Duration.ofMinutes(5)).await());
  }

  private static void work(AgentSynchronizer sync, List<String> workers) throws Exception {
    String result = "x".repeat(RESULT_BYTES);
    ExecutorService threads = Executors.newFixedThreadPool(workers.size());
    try {
      List<Callable<Object>> blocks =
          workers.stream()
              .<Callable<Object>>map(name -> () -> sync.agent(name).deliver("g", me -> result))
              .toList();
      for (Future<Object> block : threads.invokeAll(blocks)) {
        block.get();
      }
    } finally {
      threads.shutdown();
    }
  }

  private static Map<String, Long> bytesRead(Path events, Path store) throws Exception {
    Map<String, Long> bytes = new TreeMap<>();
    try (RecordingFile file = new RecordingFile(events)) {
      while (file.hasMoreEvents()) {
        RecordedEvent read = file.readEvent();
        String path = read.getString("path");
        if (path != null && Path.of(path).startsWith(store)) {
          String directory = store.relativize(Path.of(path)).getName(0).toString();
          bytes.merge(directory, read.getLong("bytesRead"), Long::sum);
        }
      }
    }
    return bytes;
  }
}
