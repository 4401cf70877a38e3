package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Imitates RDS Proxy, whose clients share a backend until they listen or take a session lock. */
@Timeout(120)
class PinningProxyTest {

  private final TestServer server = TestServer.shared();

  @Test
  void clientsThatShareABackendOnlyUntilTheyNeedTheirOwnAreAccepted() throws SQLException {
    try (Connection shared = server.connect();
        Connection first = server.connect();
        Connection second = server.connect()) {
      assertThatCode(() -> ProxyCheck.run(client(shared, first), client(shared, second), false))
          .doesNotThrowAnyException();
    }
  }

  private static DatabaseConnection client(Connection shared, Connection own) throws SQLException {
    AtomicBoolean pinned = new AtomicBoolean();
    InvocationHandler route =
        (proxy, method, arguments) -> {
          if (method.getName().equals("prepareStatement")
              && arguments[0].toString().matches("LISTEN.*|.*advisory_lock.*")) {
            pinned.set(true);
          }
          return method.invoke(pinned.get() ? own : shared, arguments);
        };
    DatabaseConnection client =
        DatabaseConnection.of(
            (Connection)
                Proxy.newProxyInstance(
                    PinningProxyTest.class.getClassLoader(),
                    new Class<?>[] {Connection.class},
                    route));
    own.setNetworkTimeout(Runnable::run, 30_000);
    return client;
  }
}
