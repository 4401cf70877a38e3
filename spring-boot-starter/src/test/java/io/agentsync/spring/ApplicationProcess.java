package io.agentsync.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An application in a process of its own, without Actuator, Micrometer and Jackson 2, which are
 * optional.
 */
record ApplicationProcess(Process process, Path output) implements AutoCloseable {

  private static final int MAX_WAIT_SECONDS = 120;
  private static final Pattern OPTIONAL =
      Pattern.compile(
          "actuator|spring-boot-health|micrometer-(core|metrics|jakarta|tracing)|zipkin"
              + "|jackson-(core|databind|datatype|module)[\\w-]*-2\\.");

  static ApplicationProcess start(Class<?> application, Path store, String... args)
      throws IOException {
    Path output = store.resolveSibling("output.txt");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", classPath()));
    command.add(application.getName());
    command.add("--agent-sync.store=" + store);
    command.add("--spring.main.web-application-type=none");
    command.addAll(List.of(args));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    return new ApplicationProcess(builder.start(), output);
  }

  private static String classPath() {
    return Pattern.compile(File.pathSeparator, Pattern.LITERAL)
        .splitAsStream(System.getProperty("java.class.path"))
        .filter(entry -> !OPTIONAL.matcher(entry).find())
        .collect(Collectors.joining(File.pathSeparator));
  }

  String said() throws IOException {
    return Files.readString(output);
  }

  /** Polls until the condition is true, while the application runs. */
  void await(Callable<Boolean> condition) throws Exception {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(MAX_WAIT_SECONDS);
    while (!condition.call()) {
      assertThat(process.isAlive() && System.nanoTime() < end).as(said()).isTrue();
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
    }
  }

  /** Waits until it has ended, and returns its output. */
  String ended(int exitCode) throws IOException, InterruptedException {
    boolean ended = process.waitFor(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
    assertThat(ended).as(said()).isTrue();
    assertThat(process.exitValue()).as(said()).isEqualTo(exitCode);
    return said();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
