package io.agentsync.postgresql;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.testkit.SlowLink;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.function.UnaryOperator;

/** A new store that one test uses both directly and through a link that counts round trips. */
final class DistantStore {

  final TestServer server = TestServer.shared();
  final String schema = TestServer.newName();
  final String location = server.location("agents", schema);
  final SlowLink link;
  private final Deque<AgentSynchronizer> opened = new ArrayDeque<>();

  DistantStore(Duration roundTripTime) {
    link = new SlowLink(server.port(), roundTripTime);
  }

  /** Returns a synchronizer with a session of its own, whose round trips are not counted. */
  AgentSynchronizer near() {
    return open(builder(TestServer.apart(location)));
  }

  /** Returns a synchronizer of the one session behind the link. */
  AgentSynchronizer far() {
    return open(builder(link.through(location)));
  }

  AgentSynchronizer far(String run) {
    return open(builder(link.through(location)).run(run));
  }

  AgentSynchronizer far(UnaryOperator<Runnable> workerDecorator) {
    return open(builder(link.through(location)).workerDecorator(workerDecorator));
  }

  long roundTripsOf(Runnable action) {
    long before = link.roundTrips();
    action.run();
    return link.roundTrips() - before;
  }

  private static SynchronizerBuilder builder(String location) {
    return AgentSynchronizer.builder().environment(Map.of()).store(location);
  }

  private AgentSynchronizer open(SynchronizerBuilder builder) {
    opened.push(builder.build());
    return opened.peek();
  }

  void close() {
    try {
      opened.forEach(AgentSynchronizer::close);
    } finally {
      link.close();
    }
  }
}
