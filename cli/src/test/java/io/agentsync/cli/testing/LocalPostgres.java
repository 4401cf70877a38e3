package io.agentsync.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.agentsync.cli.stores.ZooKeeperToolTest;

/** Runs a test against a server from {@code scripts/postgresql}, or skips it if there is none. */
public final class LocalPostgres {

  public interface Use {
    void at(String location) throws Exception;
  }

  private LocalPostgres() {}

  public static void run(Use test) throws Exception {
    Process server =
        new ProcessBuilder("../scripts/postgresql", "" + ZooKeeperToolTest.unused())
            .redirectErrorStream(true)
            .start();
    try {
      String said = server.inputReader().readLine();
      assumeFalse(said.contains("Cannot find initdb"), said);
      assertThat(said).contains("is listening");
      test.at(said.substring(said.indexOf("postgresql://")));
    } finally {
      server.destroy();
      server.waitFor();
    }
  }
}
