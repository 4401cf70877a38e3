package io.agentsync.zookeeper;

import io.agentsync.model.Check;
import io.agentsync.model.Durations;
import io.agentsync.model.StoreException;
import io.agentsync.zookeeper.EnsembleClient.UnansweredException;
import io.agentsync.zookeeper.ServersCheck.ServerStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.common.X509Exception;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * The checks that {@code sync-diag doctor} runs on a ZooKeeper store: the servers, a session, the
 * namespace, who has access, and a test write.
 */
record EnsembleCheckup(
    EnsembleLocation location, ClientSettings settings, Znodes znodes, ZnodePaths paths) {

  private static final String SESSION = "session";
  private static final String NAMESPACE = "namespace";
  private static final String ACCESS = "access";
  private static final String WRITING = "writing";
  private static final String NOTIFICATIONS = "notifications";
  private static final String CLOCK = "server-clock";
  private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofSeconds(5);

  List<Check> run() {
    List<ServerStatus> servers;
    try {
      servers = location.hosts().stream().map(new ServerProbe(location, settings)::probe).toList();
    } catch (X509Exception e) {
      TlsFailure failure = TlsFailure.ofSettings(e, settings);
      return List.of(Check.problem("tls", failure.found(), failure.remedy()));
    }
    List<Check> checks = new ArrayList<>(new ServersCheck(servers).run());
    if (servers.stream().allMatch(server -> server.tlsFailure().isPresent())) {
      return checks;
    }
    try {
      checks.add(checkSession());
    } catch (StoreException e) {
      checks.add(
          Check.problem(
              SESSION,
              e.reason(),
              znodes.client().refused() ? remedyForRefusal() : remedyForOutage(e)));
      return checks;
    }
    try {
      Optional<String> existing = longestExistingPath();
      checks.add(checkNamespace(existing));
      Optional<StoreAcl> acl = znodes.client().readAcl();
      acl.map(this::checkAccess).ifPresent(checks::add);
      checks.addAll(checkWriting(existing.orElse("/"), acl));
    } catch (StoreException e) {
      checks.add(Check.problem(NAMESPACE, e.place() + ": " + e.reason(), remedyForRefusal()));
    }
    return checks;
  }

  private static String remedyForOutage(StoreException failure) {
    return failure.getCause() instanceof SSLException
        ? "fix the TLS error, then run sync-diag doctor again"
        : "start the servers, then run sync-diag doctor again";
  }

  private static String remedyForRefusal() {
    return "correct this client's credentials or admit its login, then run sync-diag doctor again";
  }

  static String rootMessage(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return String.valueOf(root.getMessage());
  }

  private Check checkSession() {
    Duration requested = location.sessionTimeout();
    Duration granted = znodes.client().sessionTimeout();
    String found = "the session timeout is " + format(granted);
    return granted.equals(requested)
        ? Check.ok(SESSION, found)
        : Check.warning(
            SESSION,
            found + ", although %s was requested".formatted(format(requested)),
            "choose a session-timeout that the servers allow, or change minSessionTimeout and maxSessionTimeout on the servers");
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
          "check the path for a typo; if it is correct, the first agent will create it");
    }
    return znodes.read(paths.settings()).isPresent()
        ? Check.ok(NAMESPACE, root + " is a store")
        : Check.ok(NAMESPACE, root + " exists, and the first agent will create a store in it");
  }

  private Check checkAccess(StoreAcl acl) {
    String root = paths.root();
    if (!acl.allowsEveryone(Perms.ALL)) {
      return Check.ok(ACCESS, "only the clients in the ACL of %s have access".formatted(root));
    }
    String found;
    if (StoreAcl.allowsEveryone(acl.settings(), Perms.ALL)) {
      found =
          "everyone who can connect to the ensemble may %s the store"
              .formatted(acl.allowsEveryone(Perms.ALL & ~Perms.READ) ? "read and change" : "read");
    } else {
      found = "the store is restricted, but its root %s is open to everyone".formatted(root);
    }
    return location.open()
        ? Check.ok(ACCESS, found + ", as acl=open allows")
        : Check.warning(ACCESS, found, znodes.client().advice().forOpenStore());
  }

  /**
   * Writes a maximum-size record to an ephemeral znode, and uses its timestamp to compare the
   * clocks.
   */
  private List<Check> checkWriting(String parent, Optional<StoreAcl> store) {
    EnsembleClient client = znodes.client();
    String path = (parent.equals("/") ? "" : parent) + "/checkup-" + Znodes.newToken();
    byte[] record = new byte[RecordZnode.MAX_RECORD_BYTES];
    CompletableFuture<Boolean> created = new CompletableFuture<>();
    long start = System.nanoTime();
    Instant before = Instant.now();
    try {
      List<ACL> acl =
          store
              .map(it -> it.forNewZnodes(settings.digestName()))
              .orElse(Optional.of(Ids.OPEN_ACL_UNSAFE))
              .orElseThrow(NoAuthException::new);
      String watches = watch(path, created);
      client.callOnce(ZnodeRequest.create(path, record, acl, CreateMode.EPHEMERAL), start);
      Duration took = Duration.ofNanos(System.nanoTime() - start);
      Stat stat = client.call(ZnodeRequest.exists(path));
      Check writing =
          Check.ok(
              WRITING,
              "wrote a maximum-size record under %s in %s".formatted(parent, format(took)));
      Check clock = checkClock(Instant.ofEpochMilli(stat.getCtime()), before, before.plus(took));
      Check notifications = checkNotifications(watches, created);
      znodes.delete(path);
      client.call(ZnodeRequest.unwatch(path));
      return List.of(writing, notifications, clock);
    } catch (UnansweredException e) {
      return List.of(
          Check.problem(
              WRITING,
              "the connection was lost while writing a %d KiB record"
                  .formatted(record.length / 1024),
              "make sure that jute.maxbuffer on the servers is at least the default of 1 MiB"));
    } catch (KeeperException e) {
      return List.of(
          Check.problem(
              WRITING,
              client.failure(parent, e).reason(),
              "allow the agents to create and delete znodes under " + parent));
    }
  }

  /**
   * Watches for the creation of a znode, and returns the kind of watch that the server supports.
   */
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
      return Check.ok(NOTIFICATIONS, "a test notification arrived, using " + watches);
    } catch (TimeoutException e) {
      return Check.warning(
          NOTIFICATIONS,
          "a test notification did not arrive, so waits may end up to a second late",
          "check watchManagerName on the servers, and any proxy between them and this machine");
    }
  }

  private static Check checkClock(Instant server, Instant before, Instant after) {
    Duration difference = Duration.ZERO;
    if (server.isBefore(before)) {
      difference = Duration.between(server, before);
    } else if (server.isAfter(after)) {
      difference = Duration.between(after, server);
    }
    String found = "the server's clock differs from this machine's by " + format(difference);
    return difference.compareTo(MAX_CLOCK_DIFFERENCE) > 0
        ? Check.warning(
            CLOCK,
            found,
            "synchronize the clocks with NTP so that the times in reports are comparable (outcomes are not affected)")
        : Check.ok(CLOCK, found);
  }

  private static String format(Duration time) {
    return Durations.format(time.truncatedTo(ChronoUnit.MILLIS));
  }
}
