package io.agentsync.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.agentsync.cli.stores.ZooKeeperToolTest;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** Runs a test against a server from {@code scripts/postgresql}, or skips it if there is none. */
public final class LocalPostgres {

  public interface Use {
    void at(String location) throws Exception;
  }

  private static @Nullable LocalPostgres shared;
  private static int databases;

  private final Process server;
  private final String said;

  private LocalPostgres() throws Exception {
    server =
        new ProcessBuilder("../scripts/postgresql", "" + ZooKeeperToolTest.unused())
            .redirectErrorStream(true)
            .start();
    said = server.inputReader().readLine();
  }

  /** Runs a test in a new database. */
  public static void run(Use test) throws Exception {
    test.at(newDatabase());
  }

  /** Runs a test that changes roles or the server's settings. */
  public static void runOnOwnServer(Use test) throws Exception {
    LocalPostgres own = new LocalPostgres();
    try {
      test.at(own.location());
    } finally {
      own.stop();
    }
  }

  /** Returns the location of a new database on the server that the tests of this JVM share. */
  public static synchronized String newDatabase() throws Exception {
    if (shared == null) {
      shared = new LocalPostgres();
      Runtime.getRuntime().addShutdownHook(new Thread(shared::stop));
    }
    URI first = URI.create(shared.location());
    databases++;
    String name = "agents" + databases;
    String url = "jdbc:postgresql://%s:%d/postgres".formatted(first.getHost(), first.getPort());
    try (Connection connection = DriverManager.getConnection(url, "postgres", "");
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE DATABASE %s OWNER agents".formatted(name));
    }
    return first.resolve(name).toString();
  }

  private String location() {
    assumeFalse(said.contains("Cannot find initdb"), said);
    assertThat(said).contains("is listening");
    return said.substring(said.indexOf("postgresql://"));
  }

  private void stop() {
    server.destroy();
    server.onExit().join();
  }
}
