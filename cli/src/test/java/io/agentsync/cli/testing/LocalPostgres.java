package io.agentsync.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.agentsync.cli.stores.ZooKeeperToolTest;

/** Runs a test against a server from {@code scripts/postgresql}, or skips it if there is none. */
public final class LocalPostgres {

  public interface Use {
    void at(String location) throws Exception;
  }

  private final Process server;
  private final String said;

  /** Starts a server that several tests can share. The caller has to {@link #stop} it. */
  public LocalPostgres() throws Exception {
    server =
        new ProcessBuilder("../scripts/postgresql", "" + ZooKeeperToolTest.unused())
            .redirectErrorStream(true)
            .start();
    said = server.inputReader().readLine();
  }

  public static void run(Use test) throws Exception {
    LocalPostgres server = new LocalPostgres();
    try {
      test.at(server.location());
    } finally {
      server.stop();
    }
  }

  public String location() {
    assumeFalse(said.contains("Cannot find initdb"), said);
    assertThat(said).contains("is listening");
    return said.substring(said.indexOf("postgresql://"));
  }

  public void stop() throws InterruptedException {
    server.destroy();
    server.waitFor();
  }
}
