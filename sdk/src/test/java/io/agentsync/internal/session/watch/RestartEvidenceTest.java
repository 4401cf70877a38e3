package io.agentsync.internal.session.watch;

import static org.assertj.core.api.Assertions.assertThat;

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

class RestartEvidenceTest {

  /** A restarted container has the same host and process ID, but a later start. */
  @ParameterizedTest
  @CsvSource({"1, 0, true", "1, 5, false", "2, 0, false"})
  void sp26_anExpiredSessionHasEndedProperlyIfItsReplacementHas(
      long pid, long began, boolean ended) {
    JournalStore store =
        serverWith(
            List.of(
                dead("expired", 1, at(0), Optional.empty()), dead("next", pid, at(began), at(9))));

    assertThat(new RestartEvidence(store, List.of()).hasEndedProperly("expired")).isEqualTo(ended);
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
                  case "onOneMachine" -> false;
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }
}
