package io.agentsync.zookeeper;

import io.agentsync.internal.thread.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.common.X509Exception;

/**
 * Finds out whether TLS is why a client has no connection. ZooKeeper's client only logs a failed
 * handshake and retries, so the servers are probed once a call has waited a while for a connection.
 * A connected client never probes.
 */
final class TlsInquiry {

  /** For how long the result of a probe is taken to be true. */
  private static final long FRESH_NANOS = Duration.ofSeconds(10).toNanos();

  private final EnsembleLocation location;
  private final ClientSettings settings;

  /** The latest probe of each server, and the ones before them. */
  private List<Probe> latest = List.of();

  private List<Probe> earlier = List.of();

  /** The start is by {@link System#nanoTime}. */
  private record Probe(long start, CompletableFuture<Optional<TlsFailure>> result) {
    long age() {
      return System.nanoTime() - start;
    }

    Optional<TlsFailure> failure() {
      return age() < FRESH_NANOS && !result.isCompletedExceptionally()
          ? result.getNow(Optional.empty())
          : Optional.empty();
    }
  }

  TlsInquiry(EnsembleLocation location, ClientSettings settings) {
    this.location = location;
    this.settings = settings;
  }

  /**
   * Returns the failure with the first server that has one.
   *
   * @param maxWait how long the probes may take, from their start. They continue after that, for
   *     the next caller.
   */
  Optional<TlsFailure> failure(Duration maxWait) {
    if (!settings.usesTls()) {
      return Optional.empty();
    }
    for (Probe probe : probes()) {
      Threads.await(Math.max(0, maxWait.toNanos() - probe.age()), probe.result());
      Optional<TlsFailure> failure = probe.failure();
      if (failure.isPresent()) {
        return failure;
      }
    }
    return Optional.empty();
  }

  /** Starts the probes, or renews them before they expire, for callers that cannot wait. */
  synchronized void begin() {
    if (latest.stream().allMatch(it -> it.result().isDone() && it.age() > FRESH_NANOS / 2)) {
      earlier = latest;
      latest = location.hosts().stream().map(this::start).toList();
    }
  }

  private synchronized List<Probe> probes() {
    begin();
    List<Probe> probes = new ArrayList<>(latest);
    for (int i = 0; i < earlier.size(); i++) {
      if (!latest.get(i).result().isDone()) {
        probes.add(earlier.get(i));
      }
    }
    return probes;
  }

  private Probe start(String host) {
    return new Probe(
        System.nanoTime(),
        CompletableFuture.supplyAsync(
            () -> probe(host), work -> Threads.daemon("agent-sync-tls-probe", work).start()));
  }

  private Optional<TlsFailure> probe(String host) {
    try {
      return new ServerProbe(location, settings).probe(host).tlsFailure();
    } catch (X509Exception e) {
      return Optional.of(TlsFailure.ofSettings(e, settings));
    }
  }
}
