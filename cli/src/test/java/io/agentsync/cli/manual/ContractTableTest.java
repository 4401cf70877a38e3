package io.agentsync.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.manual.Contract.Row;
import io.agentsync.cli.testing.Page;
import io.agentsync.cli.testing.TestSources;
import io.agentsync.cli.testing.TestSources.Found;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every row of the contract names tests, and these tests exist and run. */
@Tag("needs-time")
class ContractTableTest {

  private static final String CHECKS = "tests";

  private static final String SPECIAL = "needs-special-program";

  private static List<Found> found;
  private static Map<String, List<Found>> byName;
  private static List<String> notInCi;

  @BeforeAll
  static void read() throws IOException {
    found = TestSources.withTags();
    byName = found.stream().collect(Collectors.groupingBy(Found::name));
    Matcher line =
        Pattern.compile("(?m)^not_in_ci=(.+)")
            .matcher(Files.readString(Page.ROOT.resolve("scripts/check")));
    assertThat(line.find()).isTrue();
    notInCi = List.of(line.group(1).split(",", -1));
  }

  static Stream<Row> rows() {
    return Contract.rows().stream();
  }

  @ParameterizedTest
  @MethodSource("rows")
  void everyRowIsChecked(Row row) {
    assertThat(row.header()).last().isEqualTo(CHECKS);
    assertThat(row.cells()).as(row.toString()).hasSameSizeAs(row.header());
    assertThat(row.code(CHECKS)).as("checks of %s", row).isNotEmpty();
    assertThat(row.cell(CHECKS)).isEqualTo("`" + String.join("`, `", row.code(CHECKS)) + "`");
    for (String check : row.code(CHECKS)) {
      assertThat(byName.getOrDefault(check, List.of()))
          .as("tests that run and are called %s (0: renamed, gone or disabled)", check)
          .hasSize(1);
    }
  }

  @ParameterizedTest
  @MethodSource("rows")
  void everyRowIsCheckedInCi_unlessItNeedsASpecialProgram(Row row) {
    List<Found> ordinary =
        row.code(CHECKS).stream()
            .flatMap(name -> byName.getOrDefault(name, List.of()).stream())
            .filter(it -> !it.tags().contains(SPECIAL))
            .toList();

    if (!ordinary.isEmpty()) {
      assertThat(ordinary)
          .as("the tests of %s", row)
          .anyMatch(
              it -> !it.needsProperty() && Collections.disjoint(it.tags(), notInCi), "runs in CI");
    }
  }

  @Test
  void everyTagIsOneThatTheTiersKnow() {
    assertThat(found.stream().flatMap(it -> it.tags().stream()).distinct())
        .containsExactlyInAnyOrder(
            "needs-time", "needs-idle-machine", SPECIAL, "full-size-only", "soak");
  }

  @Test
  void theTablesAreRead() {
    assertThat(Contract.rows()).hasSizeGreaterThan(150);
    assertThat(byName.keySet())
        .contains("ContractTableTest.theTablesAreRead", "ContractTableTest.everyRowIsChecked")
        .doesNotContain("ContractTableTest.rows", "ContractTableTest.read");
  }
}
