package io.agentsync.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

class OnceLoggerTest {

  private final List<String> logged = new ArrayList<>();
  private List<Object> lastArguments = List.of();
  private final Logger log =
      (Logger)
          Proxy.newProxyInstance(
              Logger.class.getClassLoader(),
              new Class<?>[] {Logger.class},
              (proxy, method, arguments) -> {
                lastArguments = List.of(arguments);
                return logged.add(method.getName());
              });

  @Test
  void aFailureIsLoggedWhenItBeginsAndWhenItIsOver() {
    OnceLogger once = new OnceLogger(log, "It has failed.", "It works again.");
    once.ends();
    for (int round = 0; round < 2; round++) {
      for (int i = 0; i < 1000; i++) {
        once.begins(new IOException("Too many open files"));
      }
      once.ends();
      once.ends();
    }
    logged.removeIf("debug"::equals);

    assertThat(logged).containsExactly("warn", "info", "warn", "info");
  }

  @Test
  void theEndOfAFailureHasAMessageOfItsOwn() {
    OnceLogger once = new OnceLogger(log, "It has failed.", "It works again.");
    once.begins(new IOException("Too many open files"));
    once.ends();

    assertThat(lastArguments).containsExactly("{}", "It works again.");
  }
}
