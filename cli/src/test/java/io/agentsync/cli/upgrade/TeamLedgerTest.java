package io.agentsync.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The ledger notices each way in which a team can get out of step. */
class TeamLedgerTest {

  private static final String COLLECTED =
      """
      1 crawler begins collect 1
      2 scorer begins collect 1
      3 publisher begins collect 1
      1 crawler finished collect 1
      2 scorer finished collect 1
      3 publisher finished collect 1
      """;

  @Test
  void aRestartedMemberMayRepeatTheCurrentPhase() {
    assertThat(after("2 scorer begins process 1\n4 scorer begins process 1\n")).isEmpty();
  }

  @Test
  void oneProcessMayNotRepeatAPhase() {
    assertThat(after("2 scorer begins collect 1\n")).singleElement().asString().contains("already");
  }

  @Test
  void noMemberMayGoBack() {
    assertThat(after("1 crawler begins process 1\n4 scorer begins collect 1\n"))
        .singleElement()
        .asString()
        .contains("has left");
  }

  @Test
  void noMemberMayBeginBeforeTheOthersHaveFinished() {
    assertThat(
            after(
                "2 scorer begins process 1\n2 scorer finished process 1\n2 scorer begins publish 1\n"))
        .singleElement()
        .asString()
        .contains("not every member");
  }

  @Test
  void noRoundMayBeSkipped() {
    assertThat(after("2 scorer begins process 2\n"))
        .singleElement()
        .asString()
        .contains("not every member");
  }

  private static List<String> after(String lines) {
    return TeamLedger.parse(COLLECTED + lines).violations();
  }
}
