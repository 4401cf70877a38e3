package io.agentsync.postgresql;

import static io.agentsync.postgresql.TestServer.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.model.Liveness;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.testing.TestSize;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A partition and a full disk. Each runs in a JVM with a network and mounts of its own. */
@Tag("needs-special-program")
class NamespacesTest {

  private static final String UNSHARE =
      "unshare --map-root-user --net --mount --pid --mount-proc --kill-child";
  private static final Set<String> BOTH = Set.of("near", "far");

  @TempDir Path directory;

  @Test
  void aProcessThatIsCutOffIsDeadAfterItsTimeout_andTakesPartAgain() throws Exception {
    runApart("partition");
  }

  @Test
  void aFullDiskIsNamed_andLosesNothing() throws Exception {
    runApart("disk");
  }

  private void runApart(String scene) throws Exception {
    assumeTrue(
        new ProcessBuilder("sh", "-c", UNSHARE + " ip link add type veth").start().waitFor() == 0,
        "needs namespaces and ip");
    Path log = directory.resolve("log");
    // A shell is the first process there, since that has to collect the server when it ends.
    Process process =
        java(UNSHARE + " sh -c \"$0\"\t\"$@\";exit", scene, directory.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    process.waitFor(3, TimeUnit.MINUTES);
    assertThat(process.destroyForcibly().waitFor()).as(Files.readString(log)).isZero();
  }

  private static ProcessBuilder java(String prefix, String scene, String argument) {
    List<String> command = new ArrayList<>(List.of(prefix.split(" ", -1)));
    command.addAll(
        List.of(
            System.getProperty("java.home") + "/bin/java",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "-cp",
            System.getProperty("java.class.path"),
            NamespacesTest.class.getName(),
            scene,
            argument));
    return new ProcessBuilder(command);
  }

  private static void shell(String commands) throws Exception {
    assertThat(new ProcessBuilder("sh", "-ec", commands).inheritIO().start().waitFor())
        .as(commands)
        .isZero();
  }

  public static void main(String[] args) throws Exception {
    if (args[0].equals("agent")) {
      try (AgentSynchronizer sync = AgentSynchronizer.open(args[1]);
          Agent agent = sync.agent("far").with("near").join()) {
        sync.joinOrCreateSyncPoint("p", agent.name(), BOTH, Duration.ofMinutes(2)).join();
      }
      return;
    }
    shell("ip link set lo up");
    try (TestServer server = new TestServer(Path.of(args[1], "data"))) {
      if (args[0].equals("disk")) {
        fullDisk(server, Path.of(args[1], "small"));
      } else {
        partition(server);
      }
    }
  }

  private static void partition(TestServer server) throws Exception {
    shell(
        """
        mount -t tmpfs none /run; ip netns add far
        ip link add near type veth peer name far netns far
        ip address add 192.0.2.1/24 dev near; ip link set near up
        ip -n far address add 192.0.2.2/24 dev far; ip -n far link set far up
        ip -n far neighbour add 192.0.2.9 lladdr 02:00:00:00:00:09 dev far
        """);
    Files.writeString(Path.of(server.sql("SHOW hba_file")), "host all all all trust\n");
    server.sql("ALTER SYSTEM SET listen_addresses = '*'");
    server.restart();
    String location = server.newLocation() + "&session-timeout=5s";
    // The first of its two servers is switched off.
    Process far =
        java("ip netns exec far", "agent", location.replace("127.0.0.1", "192.0.2.9,192.0.2.1"))
            .inheritIO()
            .start();
    try (AgentSynchronizer near = AgentSynchronizer.open(location)) {
      Supplier<Liveness> life = () -> near.registry().getAgent("far").orElseThrow().liveness();
      soon(() -> assertThat(near.getSyncStatus("p").arrived()).containsExactly("far"));

      shell("ip link set near down");
      long cut = System.nanoTime();
      soon(() -> assertThat(life.get()).isEqualTo(Liveness.DEAD));
      assertThat(Duration.ofNanos(System.nanoTime() - cut).toSeconds()).isBetween(3L, 8L);

      shell("ip link set near up");
      soon(() -> assertThat(life.get()).isEqualTo(Liveness.ALIVE));
      assertThat(near.joinSyncPoint("p", "near").get().success()).isTrue();
      assertThat(far.waitFor()).isZero();
    }
  }

  private static void fullDisk(TestServer server, Path disk) throws Exception {
    shell("mkdir '%1$s'; mount -t tmpfs -o size=2m none '%1$s'".formatted(disk));
    server.sql("CREATE TABLESPACE small OWNER agents LOCATION '%s'".formatted(disk));
    server.sql("ALTER ROLE agents SET default_tablespace = small");
    SyncOptions large =
        SyncOptions.builder()
            .payload(new BigInteger(160_000, new Random(TestSize.SEED)).toString(32))
            .build();
    try (AgentSynchronizer sync = AgentSynchronizer.open(server.newLocation())) {
      CompletableFuture<SyncResult> wait = sync.joinOrCreateSyncPoint("p", "near", BOTH);
      shell("! cat /dev/zero >'%s/filler' 2>/dev/null".formatted(disk));

      assertThatThrownBy(() -> sync.meet("p", "far", BOTH, large))
          .isInstanceOf(StoreException.class)
          .hasMessageContaining("Free some disk space");

      Files.delete(disk.resolve("filler"));
      assertThat(List.of(sync.meet("p", "far", BOTH, large), wait.get()))
          .allMatch(SyncResult::success);
    }
  }
}
