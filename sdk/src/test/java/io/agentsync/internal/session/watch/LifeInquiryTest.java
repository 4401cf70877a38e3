package io.agentsync.internal.session.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.engine.ExpiringSessions;
import io.agentsync.internal.session.ManualClock;
import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.session.context.SessionLimits;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Holder;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.journal.SessionState;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How a process on a server gets a sign of life. The test plays the server and the others. */
class LifeInquiryTest {

  private final ManualClock time = new ManualClock("boot");
  private final Map<String, SessionState> sessions = new HashMap<>();
  private final Set<String> answering = new HashSet<>();
  private final List<Set<String>> questions = new ArrayList<>();
  private final LifeInquiry inquiry = new LifeInquiry(context(), this::ask);
  private Duration sessionTimeout = Duration.ofSeconds(4);
  private long nanos;
  private int reads;

  @Test
  void sp26_aHealthyTeamCostsTwoReadsAndOneQuestion() {
    List<String> team = team(50);
    answering.addAll(team);

    assertThat(inquiry.advance(team)).isEmpty();

    assertThat(inquiry.isSettledFor(team)).isTrue();
    assertThat(reads).isEqualTo(2);
    assertThat(questions).containsExactly(Set.of("s50"));
  }

  @Test
  void sp26_anOldNoteIsNoSignOfLife() {
    List<String> team = team(1);
    note("s1");

    inquiry.advance(team);
    round(team);

    assertThat(inquiry.isSettledFor(team)).isFalse();
  }

  @Test
  void sp26_anAnswerProvesOnlyItsOwnProcess() {
    List<String> team = team(2);
    answering.add("s1");

    inquiry.advance(team);
    round(team);
    round(team);

    assertThat(inquiry.isAlive("s1")).isTrue();
    assertThat(inquiry.isAlive("s2")).isFalse();
  }

  @Test
  void sp26_anExpiredSessionIsDead_andIsNotAsked() {
    List<String> team = team(1);
    session("s1", 1, Life.DEAD);

    assertThat(inquiry.advance(team)).containsOnly("s1");
    assertThat(questions).isEmpty();
  }

  @Test
  void sp26_aSessionWithoutATraceIsNotDead_andDoesNotAnswerForAnother() {
    List<String> team = team(2);
    sessions.remove("s2");

    assertThat(inquiry.advance(team)).isEmpty();
    assertThat(inquiry.isSettledFor(team)).isFalse();
  }

  @Test
  void sp26_aSessionThatExpiresLaterIsDeadInTheNextRound() {
    List<String> team = team(1);
    inquiry.advance(team);
    session("s1", 1, Life.DEAD);

    assertThat(round(team)).containsOnly("s1");
  }

  @Test
  void sp26_aProcessThatHasReconnectedAnswersInItsNewSession() {
    List<String> team = reconnected();
    answering.add("restored");

    assertThat(inquiry.advance(team)).isEmpty();
    assertThat(round(team)).isEmpty();
    assertThat(round(team)).isEmpty();

    assertThat(inquiry.isAlive("s1")).isTrue();
  }

  @Test
  void sp26_theOldNotesOfTheNewSessionAreNoSignOfLife() {
    List<String> team = team(1);
    inquiry.advance(team);
    reconnected();
    note("restored");

    round(team);
    round(team);

    assertThat(inquiry.isSettledFor(team)).isFalse();
  }

  @Test
  void sp26_aSilentProcessIsAliveOnceItsSessionHasOutlivedItsTimeout() {
    List<String> team = team(1);
    Duration longest = ExpiringSessions.longestLife(sessionTimeout);

    inquiry.advance(team);
    for (int i = 0; i < 100 && !inquiry.isSettledFor(team); i++) {
      round(team);
    }

    assertThat(Duration.ofNanos(nanos)).isBetween(longest, longest.plusSeconds(1));
  }

  @Test
  void sp26_eachRoundAsksAtMostFour_untilAllHaveBeenAsked() {
    List<String> team = team(49);
    sessionTimeout = Duration.ofHours(1);

    inquiry.advance(team);
    for (int i = 0; i < 12; i++) {
      round(team);
    }

    assertThat(questions).hasSize(13).allMatch(it -> it.size() <= 4);
    assertThat(questions.stream().flatMap(Set::stream)).containsExactlyInAnyOrderElementsOf(team);
  }

  @Test
  void sp26_betweenTwoRoundsNothingIsReadOrAsked() {
    List<String> team = team(3);
    inquiry.advance(team);

    inquiry.advance(team);

    assertThat(reads).isEqualTo(2);
    assertThat(questions).hasSize(1);
  }

  private Set<String> round(List<String> team) {
    nanos += inquiry.untilNextRound().toNanos();
    return inquiry.advance(team);
  }

  private List<String> team(int size) {
    IntStream.rangeClosed(1, size).forEach(i -> session("s" + i, i, Life.ALIVE));
    return IntStream.rangeClosed(1, size).mapToObj(i -> "s" + i).toList();
  }

  private List<String> reconnected() {
    session("s1", 1, Life.DEAD);
    session("restored", 1, Life.ALIVE);
    return List.of("s1");
  }

  private void session(String id, long pid, Life life) {
    Optional<Holder> holder = Optional.of(new Holder(pid, "host"));
    SessionInfo info = new SessionInfo(id, Optional.of(time.now()), Optional.empty(), holder, life);
    sessions.put(id, new SessionState(info, List.of()));
  }

  private void ask(Set<String> asked) {
    questions.add(asked);
    asked.stream().filter(answering::contains).forEach(this::note);
  }

  private void note(String id) {
    byte[] note = ("note " + questions.size()).getBytes(UTF_8);
    sessions.put(id, new SessionState(sessions.get(id).info(), List.of(note)));
  }

  private Map<String, SessionState> read(Set<?> ids) {
    reads++;
    Map<String, SessionState> found = new HashMap<>(sessions);
    found.keySet().retainAll(ids);
    return found;
  }

  private List<SessionInfo> list() {
    reads++;
    return sessions.values().stream().map(SessionState::info).toList();
  }

  private Life probe(Object id) {
    return read(Set.of(id)).values().stream()
        .map(it -> it.info().life())
        .findAny()
        .orElse(Life.UNKNOWN);
  }

  private Object outlived(Object ids, Duration silence) {
    return silence.compareTo(ExpiringSessions.longestLife(sessionTimeout)) < 0 ? Set.of() : ids;
  }

  private SessionContext context() {
    JournalStore store = new ScriptedStore().plain();
    JournalStore server =
        (JournalStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {JournalStore.class, ExpiringSessions.class},
                (proxy, method, arguments) ->
                    switch (method.getName()) {
                      case "withShortTimeout" -> proxy;
                      case "onOneMachine" -> false;
                      case "readSessions" -> read((Set<?>) arguments[0]);
                      case "sessions" -> list();
                      case "probe" -> probe(arguments[0]);
                      case "outlived" -> outlived(arguments[0], (Duration) arguments[1]);
                      default -> method.invoke(store, arguments);
                    });
    return SessionContext.of(
        server, store.openSession(time.now()), time, () -> nanos, SessionLimits.standard());
  }
}
