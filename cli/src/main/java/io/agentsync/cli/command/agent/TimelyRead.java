package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.model.StoreException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Keeps a read from a slow server from delaying a subcommand beyond its timeout (SP-12). */
final class TimelyRead {

  /** Leaves a part of the 2 s that a wait may overrun for closing the store. */
  private static final Duration GRACE = Duration.ofMillis(1_500);

  private final String location;
  private final StoreAdmin admin;
  private final Supplier<Duration> rest;

  /** What it took beyond the timeout to connect, which has a limit of its own. */
  private final Duration connecting;

  /**
   * Connects to the store if it is on a server.
   *
   * @param rest returns what is left of the timeout; negative if it has passed
   */
  TimelyRead(AgentSynchronizer synchronizer, Supplier<Duration> rest) {
    this.location = synchronizer.location();
    this.admin = synchronizer.admin();
    this.rest = rest;
    boolean unused = synchronizer.locationExists();
    Duration left = rest.get();
    this.connecting = left.isNegative() ? left.negated() : Duration.ZERO;
  }

  /**
   * Runs a read. A store on this machine is read without a limit.
   *
   * @return empty if the time ran out, or the thread was interrupted
   */
  <T> Optional<T> of(Supplier<T> read) {
    return admin.readWithin(rest.get().plus(connecting).plus(GRACE), read);
  }

  /** Returns the failure of a subcommand that could not read its sync point in time. */
  StoreException tooSlow(String syncId) {
    return new StoreException(
        location,
        "the timeout passed while the journal of \"%s\" was still being read. Retry with a longer --timeout."
            .formatted(syncId),
        null);
  }
}
