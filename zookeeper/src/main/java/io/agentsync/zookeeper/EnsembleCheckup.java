package io.agentsync.zookeeper;

import io.agentsync.model.Check;
import io.agentsync.model.StoreException;
import io.agentsync.zookeeper.EnsembleClient.UnansweredException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.common.X509Exception.SSLContextException;
import org.apache.zookeeper.data.Stat;

/** Checks whether agents can use a store: its servers, a session, the namespace, and a write. */
record EnsembleCheckup(
    EnsembleLocation location, ClientSettings settings, Znodes znodes, ZnodePaths paths) {

  private static final String SESSION = "session";
  private static final String NAMESPACE = "namespace";
  private static final String WRITING = "writing";
  private static final String NOTIFICATIONS = "notifications";
  private static final String CLOCK = "server-clock";
  private static final Duration MAX_PROBE_TIME = Duration.ofSeconds(2);
  private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofSeconds(5);

  List<Check> run() {
    List<Check> checks = new ArrayList<>();
    try {
      checks.addAll(checkServers());
    } catch (SSLContextException e) {
      return List.of(
          Check.problem(
              "tls",
              "cannot be set up: " + rootMessage(e),
              "see the key store and trust store in " + settings.source()));
    }
    try {
      checks.add(checkSession());
    } catch (StoreException e) {
      checks.add(
          Check.problem(
              SESSION,
              e.reason(),
              znodes.client().refused()
                  ? remedyForRefusal()
                  : "start the servers, then look again"));
      return checks;
    }
    try {
      Optional<String> existing = longestExistingPath();
      checks.add(checkNamespace(existing));
      checks.addAll(checkWriting(existing.orElse("/")));
    } catch (StoreException e) {
      checks.add(Check.problem(NAMESPACE, e.place() + ": " + e.reason(), remedyForRefusal()));
    }
    return checks;
  }

  private static String remedyForRefusal() {
    return "correct the credentials of this client, then look again";
  }

  static String rootMessage(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return String.valueOf(root.getMessage());
  }

  private List<Check> checkServers() throws SSLContextException {
    Duration maxWait = location.connectTimeout();
    Duration timeout = maxWait.compareTo(MAX_PROBE_TIME) < 0 ? maxWait : MAX_PROBE_TIME;
    ServerProbe probe = new ServerProbe(settings.config(), timeout);
    return new ServersCheck(location.hosts().stream().map(probe::probe).toList()).run();
  }

  private Check checkSession() {
    Duration requested = location.sessionTimeout();
    Duration granted = znodes.client().sessionTimeout();
    String found = "a session ends after %s of silence".formatted(seconds(granted));
    return granted.equals(requested)
        ? Check.ok(SESSION, found)
        : Check.warning(
            SESSION,
            found + ", though %s was asked for".formatted(seconds(requested)),
            "name a session-timeout that the servers allow, or set minSessionTimeout and maxSessionTimeout there");
  }

  private Optional<String> longestExistingPath() {
    String path = paths.root();
    while (!path.isEmpty() && znodes.read(path).isEmpty()) {
      path = path.substring(0, path.lastIndexOf('/'));
    }
    return Optional.of(path).filter(found -> !found.isEmpty());
  }

  private Check checkNamespace(Optional<String> existing) {
    String root = paths.root();
    if (!existing.equals(Optional.of(root))) {
      return Check.problem(
          NAMESPACE,
          root + " does not exist",
          "check its name; the first agent that uses it creates it");
    }
    return znodes.read(paths.settings()).isPresent()
        ? Check.ok(NAMESPACE, root + " is a store")
        : Check.ok(NAMESPACE, root + " exists; no store yet, the first agent creates it");
  }

  /** Writes a record of the longest size to an ephemeral znode, and compares the clocks by it. */
  private List<Check> checkWriting(String parent) {
    EnsembleClient client = znodes.client();
    String path = (parent.equals("/") ? "" : parent) + "/checkup-" + Znodes.newToken();
    byte[] record = new byte[RecordZnode.MAX_RECORD_BYTES];
    CompletableFuture<Boolean> created = new CompletableFuture<>();
    long start = System.nanoTime();
    Instant before = Instant.now();
    try {
      String watches = watch(path, created);
      client.callOnce(
          ZnodeRequest.create(path, record, client.acl(path), CreateMode.EPHEMERAL), start);
      Duration took = Duration.ofNanos(System.nanoTime() - start);
      Stat stat = client.call(ZnodeRequest.exists(path));
      Check writing =
          Check.ok(
              WRITING,
              "below %s works, with a record of the longest size; it took %d ms"
                  .formatted(parent, took.toMillis()));
      Check clock = checkClock(Instant.ofEpochMilli(stat.getCtime()), before, before.plus(took));
      Check notifications = checkNotifications(watches, created);
      znodes.delete(path);
      client.call(ZnodeRequest.unwatch(path));
      return List.of(writing, notifications, clock);
    } catch (UnansweredException e) {
      return List.of(
          Check.problem(
              WRITING,
              "the connection was lost over a record of %d KiB".formatted(record.length / 1024),
              "see that jute.maxbuffer of the servers is not below its default of 1 MiB"));
    } catch (KeeperException e) {
      return List.of(
          Check.problem(
              WRITING,
              client.failure(parent, e).reason(),
              "agents need to create and delete nodes below " + parent));
    }
  }

  /** Watches for the creation of a znode; returns the name of the watches that the server has. */
  private String watch(String path, CompletableFuture<Boolean> created) throws KeeperException {
    EnsembleClient client = znodes.client();
    Watcher watcher =
        event -> {
          if (event.getType() == EventType.NodeCreated) {
            created.complete(true);
          }
        };
    try {
      client.call(ZnodeRequest.watchRecursively(path, watcher));
      return "persistent watches";
    } catch (KeeperException refusal) {
      try {
        client.call(ZnodeRequest.exists(path, watcher));
      } catch (NoNodeException e) {
        // The watch waits for the znode.
      }
      return "one-time watches";
    }
  }

  private Check checkNotifications(String watches, CompletableFuture<Boolean> created)
      throws KeeperException {
    try {
      EnsembleClient.await(created, () -> location.connectTimeout().toNanos());
      return Check.ok(NOTIFICATIONS, "arrive, by " + watches);
    } catch (TimeoutException e) {
      return Check.warning(
          NOTIFICATIONS,
          "do not arrive, so agents notice the arrival of others a second later",
          "see watchManagerName of the servers, and what is between them and this machine");
    }
  }

  private static Check checkClock(Instant server, Instant before, Instant after) {
    Duration difference = Duration.ZERO;
    if (server.isBefore(before)) {
      difference = Duration.between(server, before);
    } else if (server.isAfter(after)) {
      difference = Duration.between(after, server);
    }
    String found = "differs from the one here by %s".formatted(seconds(difference));
    return difference.compareTo(MAX_CLOCK_DIFFERENCE) > 0
        ? Check.warning(
            CLOCK,
            found,
            "synchronize the clocks (NTP), so that times in reports can be compared; outcomes do not depend on them")
        : Check.ok(CLOCK, found);
  }

  private static String seconds(Duration time) {
    if (time.toMillis() < 1000) {
      return time.toMillis() + " ms";
    }
    return time.toMillis() % 1000 == 0
        ? time.toSeconds() + " s"
        : "%.1f s".formatted(time.toMillis() / 1000.0);
  }
}
