package io.agentsync.internal.registry;

import static io.agentsync.internal.registry.TestRecords.PROFILE;
import static io.agentsync.internal.registry.TestRecords.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.registry.AgentRecord.Deregister;
import io.agentsync.internal.registry.AgentRecord.Head;
import io.agentsync.internal.registry.AgentRecord.Register;
import io.agentsync.internal.registry.AgentRecord.StatusChange;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.internal.registry.SignsOfLife.SessionLife;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.InternalModel;
import io.agentsync.model.report.FailureOrigin;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The starts that each way to start and to end an agent leaves. Step N happens at second N. */
class BiographyTest {
  private static final ErrorDetail THROWN =
      ErrorDetail.ofException(new IllegalStateException("no luck"), List.of());
  private static final ErrorDetail DROPPED =
      InternalModel.errorDetail("", "", false, GuestDroppedException.class.getName(), List.of());

  private final List<AgentState> journals =
      new ArrayList<>(List.of(AgentState.startingAt(Head.FIRST)));
  private final Set<Long> running = new HashSet<>();
  private Profile profile = PROFILE;
  private boolean visible = true;
  private boolean sessionAlive;
  private String writer = "";
  private long second;
  private int records;

  /** Each start is the step that began it and its ending, with a star for a crash. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # Ways to end
          java                                  | 1 Running
          java error                            | 1 Running
          java returns                          | 1 Finished
          java stops                            | 1 Stopped
          java System.exit                      | 1 Exited*
          in-run java System.exit               | 2 Exited
          java block-throws                     | 1 Failed*
          java block-passes-on                  | 1 PassedOn
          java throws                           | 1 Failed*
          java passes-on                        | 1 Failed
          java dropped                          | 1 Failed
          java kill                             | 1 Died*
          java error kill                       | 1 Failed*
          java idle kill                        | 1 Died
          java kill cleanup                     | 1 Died*
          java kill cleanup java                | 1 Died*, 4 Running
          java operator                         | 1 Removed
          java throws operator                  | 1 Removed*
          java refused block-throws             | 1 Finished
          exec returns                          | 1 Finished
          exec exit-3                           | 1 Failed*
          exec exit-143                         | 1 Failed*
          in-run exec exit-143                  | 2 Failed
          exec exit-3 operator                  | 1 Removed*
          exec command-stops                    | 1 Stopped
          exec command-stops operator           | 1 Stopped
          exec kill                             | 1 Died*
          unattended cleanup                    | 1 Removed
          # Registrations that are no start
          java update                           | 1 Running
          java error update works               | 1 Running
          java throws update                    | 1 Failed*
          java reconnects                       | 1 Running
          java update rotation                  | 1 Running
          exec java                             | 1 Running
          exec java returns kill                | 1 Finished
          exec java kill exec                   | 1 Died*, 4 Running
          exec pid                              | 1 Running
          exec detaches                         | 1 Running
          invisible exec java                   | 2 Running
          deliver-to java                       | 1 Running
          java in-run update                    | 1 Replaced, 3 Running
          # Restarts
          java returns update                   | 1 Finished, 3 Running
          java kill java                        | 1 Died*, 3 Running
          java kill rotation java               | 1 Died*, 4 Running
          java throws update works              | 1 Failed*, 4 Running
          java throws in-run update works       | 1 Failed*, 4 Running
          java throws in-run update works throws works | 1 Failed*, 4 Failed*, 7 Running
          exec exit-3 exec                      | 1 Failed*, 3 Running
          exec command-stops exec               | 1 Stopped, 3 Running
          exec kill exec                        | 1 Died*, 3 Running
          deliver-to kill deliver-to            | 1 Died*, 3 Running
          exec detaches kill exec               | 1 Finished, 4 Running
          exec detaches java kill               | 1 Replaced, 3 Died*
          pid kill pid                          | 1 Replaced, 3 Running
          exec pid command-stops                | 1 Replaced, 2 Stopped
          unattended java                       | 1 Replaced, 2 Running
          """)
  void theRecordsTellTheStarts(String steps, String starts) {
    assertThat(describe(play(steps))).isEqualTo(starts);
  }

  @Test
  void anAgentThatWasNeverRegisteredHasNoStart() {
    assertThat(play("rotation").starts()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "exec java, 1",
    "deliver-to java, 1",
    "java reconnects, 1",
    "java in-run update, 1",
    "exec kill java, 3",
    "exec kill java block-throws, 3",
    "invisible exec java, 3"
  })
  void sp28_aReplayTakesAHandoverWithoutProofForARestart(String steps, long step) {
    assertThat(play(steps).latest().beginning().at()).isEqualTo(at(step));
  }

  @ParameterizedTest
  @CsvSource({"exec java, 2", "java throws update works, 1", "java in-run update, 3"})
  void aStoredAlarmKnowsAnAgentByItsLastHolderAndRun(String steps, long step) {
    assertThat(play(steps).latest().heldSince()).isEqualTo(at(step).wall());
  }

  @Test
  void sp28_theCurrentJournalAloneKeepsTheBeginning() {
    play("java update rotation");
    journals.removeFirst();

    assertThat(describe(read())).isEqualTo("1 Running");
  }

  @Test
  void sp27_aRestartUnderExecCountsOnce() {
    assertThat(play("exec java kill exec java").restartsAfter(at(2).wall())).isOne();
  }

  @Test
  void sp27_movingOnToAnotherRunIsNoRestart() {
    assertThat(play("java in-run update").restartsAfter(at(0).wall())).isZero();
  }

  @ParameterizedTest
  @CsvSource({"0, ''", "1, 1 Running", "2, 1 Failed*", "3, '1 Failed*, 3 Running'"})
  void anEarlierTimeKnowsNoLaterRecord(long time, String starts) {
    Biography agent = play("java block-throws java returns");

    assertThat(describe(agent.asOf(at(time).wall()))).isEqualTo(starts);
  }

  @Test
  void aProbeOfAnEarlierStartSaysNothingAboutTheRestart() {
    Biography dead = play("java kill");

    assertThat(describe(play("java").with(dead.info()))).isEqualTo("1 Died*, 3 Running");
  }

  @Test
  void deathsInARowBeginAfterAnyOtherEnding() {
    assertThat(play("exec kill exec exit-3 exec kill exec kill").deathsInARow()).isEqualTo(2);
  }

  private static String describe(Biography agent) {
    return agent.starts().stream()
        .map(it ->
            "%d %s%s"
                .formatted(
                    it.from().getEpochSecond(),
                    it.ending().getClass().getSimpleName(),
                    it.ending().isCrash() ? "*" : ""))
        .collect(Collectors.joining(", "));
  }

  private Biography play(String steps) {
    for (String step : steps.split(" ", -1)) {
      second++;
      take(step);
    }
    return read();
  }

  private Biography read() {
    Biography agent = Biography.of("a", Scope.NONE, journals, this::life);
    return agent.with(agent.registration().map(it -> it.info("a", signs(it), at(second))));
  }

  private ProcessLife life(Registration held) {
    AgentProcess process = held.process().orElseThrow();
    if (!visible) {
      return ProcessLife.UNKNOWN;
    }
    return running.contains(process.pid()) ? ProcessLife.RUNNING : ProcessLife.GONE;
  }

  private SignsOfLife signs(Registration held) {
    if (held.session().isEmpty()) {
      return held.process()
          .map(it -> SignsOfLife.of(it, life(held)))
          .orElse(SignsOfLife.NO_SESSION);
    }
    SessionLife life = sessionAlive ? SessionLife.ALIVE : SessionLife.DEAD;
    return new SignsOfLife(
        Optional.of(life), Optional.empty(), Optional.empty(), ProcessLife.UNKNOWN);
  }

  private void take(String step) {
    switch (step) {
      case "in-run" -> profile = PROFILE.assigned(Optional.of(Assignment.in(Optional.of("r"))));
      case "deliver-to" ->
          register(newWriter(), Optional.of(writer), Optional.of(newProcess()), profile);
      case "invisible" -> visible = false;
      case "java" -> inSession(newWriter());
      case "update" -> inSession(writer);
      case "reconnects" -> inSession("renewed");
      case "pid" -> asProcess(newWriter(), newProcess(), profile);
      case "exec" -> {
        asProcess(newWriter(), newProcess().asStarter(), profile);
        asProcess(writer, newProcess(), profile);
      }
      case "detaches" -> asProcess(writer, newProcess().asStarter(), profile.detached());
      case "unattended" -> register(newWriter(), Optional.empty(), Optional.empty(), profile);
      case "works" -> append(status(AgentStatus.ACTIVE, step));
      case "idle" -> append(status(AgentStatus.INACTIVE, step));
      case "error" -> append(status(AgentStatus.ERROR, step));
      case "throws" -> append(status(AgentStatus.ERROR, step).failing(THROWN, false));
      case "passes-on" ->
          append(status(AgentStatus.ERROR, step).failing(FailureOrigin.failedWait(), false));
      case "dropped" -> append(status(AgentStatus.ERROR, step).failing(DROPPED, false));
      case "exit-3" -> append(exit(3));
      case "exit-143" -> append(exit(143));
      case "command-stops" -> append(exit(143).failing(ErrorDetail.NONE, true));
      case "refused" -> append(new AgentRecord.Refused(op(writer), held(), at(second)));
      case "returns" -> append(new Deregister(op(writer), held(), at(second)));
      case "operator" -> append(new Deregister(op("operator"), held(), at(second)));
      case "cleanup" -> append(new Deregister(op("cleanup"), held(), at(second)));
      case "stops" -> stop(false);
      case "System.exit" -> stop(true);
      case "block-throws" -> fail(Optional.empty());
      case "block-passes-on" -> fail(Optional.of("p"));
      case "kill" -> {
        running.clear();
        sessionAlive = false;
      }
      case "rotation" -> {
        append(journals.getLast().closing(true, _ -> true, op(writer), at(second)).orElseThrow());
        journals.add(AgentState.startingAt(journals.getLast().successor()));
      }
      default -> throw new IllegalArgumentException(step);
    }
  }

  private String newWriter() {
    writer = "w" + second;
    return writer;
  }

  private AgentProcess newProcess() {
    long pid = ++records;
    running.add(pid);
    return new AgentProcess(pid, pid, at(0).domain().orElseThrow(), "1", "host", false);
  }

  private void inSession(String session) {
    register(writer, Optional.of(session), Optional.empty(), profile);
  }

  private void asProcess(String by, AgentProcess process, Profile its) {
    register(by, Optional.empty(), Optional.of(process), its);
  }

  private void register(
      String by, Optional<String> session, Optional<AgentProcess> process, Profile its) {
    sessionAlive |= session.isPresent();
    AgentState agent = journals.getLast();
    Optional<String> replaces = agent.registration().map(Registration::op);
    Optional<Integer> slot = session.map(_ -> 0);
    append(
        new Register(
            op(by), agent.nextNumber(), replaces, session, slot, process, its, at(second)));
  }

  private StatusChange exit(int code) {
    running.clear();
    return status(AgentStatus.ERROR, AgentFailure.exitAction(code));
  }

  private StatusChange status(AgentStatus status, String action) {
    return new StatusChange(
        op(writer),
        held(),
        status,
        Optional.of(action),
        Optional.empty(),
        Optional.empty(),
        at(second),
        Optional.empty());
  }

  private void stop(boolean exited) {
    Optional<AgentStop> stop = Optional.of(new AgentStop(List.of(), exited));
    append(new Deregister(op(writer), held(), at(second), Optional.empty(), stop));
  }

  private void fail(Optional<String> passedOn) {
    AgentFailure thrown = new AgentFailure("no luck", Optional.empty(), passedOn, THROWN);
    append(new Deregister(op(writer), held(), at(second), Optional.of(thrown)));
  }

  private String op(String by) {
    return by + "-" + ++records;
  }

  private String held() {
    return journals.getLast().registration().orElseThrow().op();
  }

  private void append(AgentRecord record) {
    journals.getLast().accept(record);
  }
}
