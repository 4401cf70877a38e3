package io.agentsync.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The soak test proves something only if its ledger notices each fault. */
class GuestLedgerTest {

  private static final String START =
      "1 a joins; 2 g joins; 1 a begins 0 a,g; 2 g begins 0 a,g; 1 a finished 0; ";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 g begins 0 a,g,h                                         | disagrees about the members
          1 a sees 0 a,g - 0                                         | counts g, which has not finished
          1 a sees 0 a - 0                                           | lacks the work of g
          1 a sees 0 a g 0                                           | excuses g
          2 g dropped                                                | is dropped although
          2 g finished 0; 1 a sees 0 a,g - 0; 2 g sees 0 a,g - 1     | differs from the result
          2 g finished 0; 1 a sees 0 a,g - 0; 1 a begins 1 a         | has not asked to leave
          2 g finished 0; 1 a sees 0 a,g - 0; 1 a begins 1 a,g,h     | admits h in the middle
          2 - killed; 1 a sees 0 a g 0; 1 a begins 1 a,g             | admits g in the middle
          2 g asks; 2 g asked; 2 g begins 0 a,g; 2 g begins 0 a,g    | more than one further phase
          """)
  void aFaultIsAViolation(String lines, String violation) {
    GuestLedger ledger = new GuestLedger(Set.of("a"));

    List.of((START + lines).split("; ", -1)).forEach(ledger::add);

    assertThat(ledger.violations()).singleElement().asString().contains(violation);
  }
}
