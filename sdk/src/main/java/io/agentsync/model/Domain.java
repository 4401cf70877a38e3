package io.agentsync.model;

import java.util.Optional;

/**
 * Identifies a monotonic clock by its boot and time namespace. Readings from different domains
 * cannot be compared.
 *
 * @param boot the ID of the machine's boot
 * @param timeNamespace the time namespace of the process, or empty if the system has none
 */
public record Domain(String boot, Optional<String> timeNamespace) {

  private static final String PROCESS = "process-";

  /** Returns a domain for a clock that is private to one process. */
  public static Domain ofProcess(String id) {
    return new Domain(PROCESS + id, Optional.empty());
  }

  // Written out because a record's generated equals takes milliseconds to link on first use.
  @Override
  public boolean equals(Object other) {
    return this == other
        || (other instanceof Domain domain
            && boot.equals(domain.boot)
            && timeNamespace.equals(domain.timeNamespace));
  }

  @Override
  public int hashCode() {
    return 31 * boot.hashCode() + timeNamespace.hashCode();
  }

  /** Returns whether the domain identifies a boot of the machine. */
  public boolean ofMachine() {
    return !boot.startsWith(PROCESS);
  }
}
