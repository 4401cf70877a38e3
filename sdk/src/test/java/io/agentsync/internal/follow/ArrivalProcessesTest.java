package io.agentsync.internal.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.registry.SignsOfLife.SessionLife;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Holder;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.model.Moment;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArrivalProcessesTest {

  /** A restarted container has the same host and process ID, but a later start. */
  @ParameterizedTest
  @CsvSource({"1, 0, next", "1, 5, expired", "2, 0, expired"})
  void sp26_aProcessIsFollowedIntoTheSessionThatItHasEnded(long pid, long began, String latest) {
    JournalStore store =
        serverWith(
            List.of(
                dead("expired", 1, at(0), Optional.empty()), dead("next", pid, at(began), at(9))));

    assertThat(new SignsOfLifeReader(store).ofArrivals().latest("expired")).isEqualTo(latest);
  }

  @ParameterizedTest
  @CsvSource({"ALIVE, ALIVE", "UNKNOWN, UNKNOWN", "DEAD, DEAD"})
  void sp26_aProcessThatHasReconnectedHasTheLifeOfItsNewSession(Life next, SessionLife expected) {
    SessionInfo old = dead("expired", 1, at(0), Optional.empty());
    JournalStore store =
        serverWith(
            List.of(old, new SessionInfo("next", old.began(), old.ended(), old.holder(), next)));

    assertThat(new SignsOfLifeReader(store).ofArrivals().lifeOf("expired")).isEqualTo(expected);
  }

  private static SessionInfo dead(
      String id, long pid, Optional<Moment> began, Optional<Moment> ended) {
    return new SessionInfo(id, began, ended, Optional.of(new Holder(pid, "host")), Life.DEAD);
  }

  private static Optional<Moment> at(long second) {
    return Optional.of(new Moment(Instant.ofEpochSecond(second), Optional.empty(), 0));
  }

  private static JournalStore serverWith(List<SessionInfo> sessions) {
    return (JournalStore)
        Proxy.newProxyInstance(
            JournalStore.class.getClassLoader(),
            new Class<?>[] {JournalStore.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "sessions" -> sessions;
                  case "probe" ->
                      sessions.stream()
                          .filter(it -> it.id().equals(arguments[0]))
                          .findAny()
                          .orElseThrow()
                          .life();
                  case "onOneMachine" -> false;
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }
}
