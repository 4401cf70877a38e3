package io.agentsync.internal.machine;

import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import io.agentsync.model.TimeSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * The system's clocks. On Linux and macOS {@link System#nanoTime} is the machine's monotonic clock,
 * the same for every process of a boot and time namespace; elsewhere each process is a domain of
 * its own.
 */
public final class SystemTime implements TimeSource {

  private static final Path BOOT = Path.of(Machine.BOOT_ID);
  private static final Path TIME_NAMESPACE = Path.of("/proc/self/ns/time");

  private static final String[] BOOT_ON_MACOS = {"/usr/sbin/sysctl", "-n", "kern.bootsessionuuid"};
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(5);

  public static final SystemTime INSTANCE = new SystemTime();

  private final Optional<Domain> domain = Optional.of(domain(BOOT, COMMAND_TIMEOUT, BOOT_ON_MACOS));

  private SystemTime() {}

  @Override
  public Moment now() {
    return new Moment(Instant.ofEpochMilli(System.currentTimeMillis()), domain, System.nanoTime());
  }

  /** Returns the domain of the boot that the file names, or else the output of the command. */
  static Domain domain(Path boot, Duration maxWait, String... command) {
    try {
      return new Domain(Files.readString(boot).strip(), timeNamespace());
    } catch (IOException e) {
      // Not Linux. A domain that no other process shares keeps apart what cannot be compared.
      String id = output(maxWait, command);
      return id.isEmpty()
          ? Domain.ofProcess(UUID.randomUUID().toString())
          : new Domain(id, Optional.empty());
    }
  }

  /** Returns what the command prints; empty if it fails, or does not end in time. */
  private static String output(Duration maxWait, String... command) {
    try {
      Process process =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
      // Unlike waitFor, this is not interruptible, which matters because the domain is read only
      // once.
      process.onExit().completeOnTimeout(process, maxWait.toMillis(), TimeUnit.MILLISECONDS).join();
      if (process.isAlive()) {
        process.destroyForcibly();
        return "";
      }
      String printed =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      return process.exitValue() == 0 ? printed.strip() : "";
    } catch (IOException | UnsupportedOperationException e) {
      // Neither Linux nor macOS.
      return "";
    }
  }

  private static Optional<String> timeNamespace() {
    try {
      // Such as time:[4026531834].
      String link = Files.readSymbolicLink(TIME_NAMESPACE).toString();
      return Optional.of(link.substring(link.indexOf('[') + 1, link.length() - 1));
    } catch (IOException | UnsupportedOperationException e) {
      // Kernels before 5.6 have one time namespace only.
      return Optional.empty();
    }
  }
}
