package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.render.agent.SyncReport;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.StoreException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Keeps a read from a slow server from delaying a subcommand beyond its timeout (SP-12). */
final class TimelyRead {

  /** Leaves a part of the 2 s that a wait may overrun for closing the store. */
  private static final Duration GRACE = Duration.ofMillis(1_500);

  private static final Duration FOR_A_HEADING = Duration.ofMillis(250);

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
    this.admin = InternalAccess.admin(synchronizer);
    this.rest = rest;
    var _ = admin.locationExists();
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

  /** Adds the round to the report of a phase, if the store can tell it in time. */
  SyncReport withRound(SyncReport report) {
    return withRound(admin, rest.get().plus(connecting).plus(GRACE), report);
  }

  /** Does the same for the heading of an arrival, which may have used up its timeout. */
  static SyncReport withRound(Invocation call, SyncReport report) {
    return call.forPeople() && !call.quiet()
        ? withRound(call.admin(), FOR_A_HEADING, report)
        : report;
  }

  private static SyncReport withRound(StoreAdmin admin, Duration limit, SyncReport report) {
    try {
      return report.inRound(
          admin
              .readWithin(limit, () -> admin.reports().round(report.syncId(), report.generation()))
              .flatMap(it -> it));
    } catch (AgentSyncException e) {
      // The outcome is known, and must not be lost for the sake of its heading.
      return report;
    }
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
