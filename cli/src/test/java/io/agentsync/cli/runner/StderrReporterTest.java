package io.agentsync.cli.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.ErrorDetail;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StderrReporterTest {
  private final List<ErrorDetail> stored = new ArrayList<>();
  private final StderrTail tail = new StderrTail();
  private final StderrReporter reporter = new StderrReporter(tail, stored::add);

  @Test
  void anUnchangedErrorIsStoredOnce() {
    print("429 Too Many Requests", 50);
    assertThat(stored).singleElement().matches(it -> it.errorLine().isPresent());
  }

  @Test
  void anHourOfChatterTakesFewWrites() {
    for (int i = 0; i < 180; i++) {
      print(".", 10);
    }
    assertThat(stored).hasSizeBetween(1, 20).allMatch(it -> it.errorLine().isEmpty());
  }

  private void print(String text, int ticks) {
    tail.append(text.getBytes(StandardCharsets.UTF_8));
    for (int i = 0; i < ticks; i++) {
      reporter.tick();
    }
  }
}
