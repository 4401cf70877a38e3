package io.agentsync.barriers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.SyncJob;
import io.agentsync.internal.session.PrintedWarnings;
import io.agentsync.model.StoreException;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.JobProcesses;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the log names a fan-out's workers. Needs a process, because the tests have no logger. */
@Tag("needs-time")
class OutageLogTest {

  static final class Program {
    private Program() {}

    public static void main(String[] args) throws Exception {
      PrintedWarnings.includeInfo();
      AtomicBoolean failing = new AtomicBoolean();
      System.setOut(
          new PrintStream(System.out, true, UTF_8) {
            @Override
            public void println(String line) {
              super.println(line);
              if (line.contains("cannot deliver")) {
                failing.set(false);
              }
            }
          });
      try (JobProcesses processes = new JobProcesses(Path.of(args[0]));
          SyncJob job =
              processes
                  .open(
                      Scope.NONE,
                      call -> {
                        if (call.startsWith("append") && failing.get()) {
                          throw new StoreException(
                              "store", "is failing", new IOException("I/O error"));
                        }
                      })
                  .job("book-1")) {
        job.fanOut(
                "chapters",
                List.of("intro"),
                String.class,
                (me, input) -> {
                  failing.set(true);
                  me.doing("writing");
                  return input;
                })
            .namedBy(input -> "Chapter 1")
            .within(Duration.ofMinutes(1))
            .await();
      }
    }
  }

  private static List<String> log;

  @BeforeAll
  static void runProgram(@TempDir Path directory) throws Exception {
    log = PrintedWarnings.outputOf(Program.class, directory.toString()).lines().toList();
  }

  @Test
  void aDelayedDeliveryNamesTheWorkerAndItsJob() {
    assertThat(log)
        .anyMatch(it -> it.matches("WARN Chapter 1 cannot deliver to \"chapters\" .*job book-1.*"));
  }

  @Test
  void theRecoveryIsNotAWarning() {
    assertThat(log)
        .contains(
            "INFO The delivery of Chapter 1 to \"chapters\" has now reached the store. (job book-1)");
  }

  @Test
  void aDelayedReportNamesTheWorkerAndItsJob() {
    assertThat(log)
        .anyMatch(it -> it.contains("could not be updated for Chapter 1 of job book-1."));
  }

  @Test
  void noLineHasAStoredName() {
    assertThat(log).noneMatch(it -> it.matches(".*(-[0-9a-z]{12}\\b|chapters-lead).*"));
  }
}
