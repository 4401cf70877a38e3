package io.agentsync.cli.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingServer;

/** A server on the loopback address for one test, which keeps its data across a restart. */
interface RestartableServer extends AutoCloseable {

  /** Returns the location of a store, to which settings can be appended. */
  String location(String store);

  void restart() throws Exception;

  @Override
  void close() throws IOException;

  final class ZooKeeper implements RestartableServer {
    private final TestingServer server;

    ZooKeeper(Path data) throws Exception {
      // Tests need not survive a power cut.
      System.setProperty("zookeeper.forceSync", "no");
      Map<String, Object> settings =
          Map.of("clientPortAddress", "127.0.0.1", "maxSessionTimeout", "60000");
      Files.createDirectories(data);
      server =
          new TestingServer(
              new InstanceSpec(data.toFile(), -1, -1, -1, false, -1, 200, 1000, settings), true);
    }

    @Override
    public String location(String store) {
      return "zookeeper://127.0.0.1:%d/%s?".formatted(server.getPort(), store);
    }

    @Override
    public void restart() throws Exception {
      server.restart();
    }

    @Override
    public void close() throws IOException {
      server.close();
    }
  }

  /** Runs the programs as {@code scripts/postgresql} does, which cannot restart its server. */
  final class Postgres implements RestartableServer {
    private static final String RUN =
        """
        for bin in /usr/lib/postgresql/*/bin; do PATH=$PATH:$bin; done
        command -v initdb >/dev/null || exit 127
        [ "$(id -u)" != 0 ] || set -- unshare --user "$@"
        LC_ALL=C exec "$@"
        """;

    private final int port = ZooKeeperToolTest.unused();
    private final Path data;
    private final Path log;

    Postgres(Path data) throws Exception {
      this.data = data;
      this.log = data.resolveSibling("postgresql.log");
      int code = run("initdb", "--no-sync", "--auth=trust", "-E", "UTF8", "-U", "agents");
      assumeTrue(code != 127, "PostgreSQL is not installed");
      assertThat(code).as("%s", Files.readString(log)).isZero();
      control("start");
    }

    @Override
    public String location(String store) {
      return "postgresql://agents@127.0.0.1:%d/postgres?schema=%s&".formatted(port, store);
    }

    @Override
    public void restart() throws IOException {
      control("restart");
    }

    @Override
    public void close() throws IOException {
      control("stop");
    }

    private void control(String action) throws IOException {
      String options = "-h 127.0.0.1 -p %d -k '' -F".formatted(port);
      int code = run("pg_ctl", action, "--wait", "--mode=fast", "-o", options);
      assertThat(code).as("%s", Files.readString(log)).isZero();
    }

    private int run(String... command) throws IOException {
      List<String> line = new ArrayList<>(List.of("sh", "-c", RUN, "sh"));
      line.addAll(List.of(command));
      line.addAll(List.of("-D", data.toString()));
      return new ProcessBuilder(line)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
          .start()
          .onExit()
          .join()
          .exitValue();
    }
  }
}
