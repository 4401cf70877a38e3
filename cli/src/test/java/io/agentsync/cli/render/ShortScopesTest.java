package io.agentsync.cli.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.text.Scope;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortScopesTest {
  @ParameterizedTest
  @CsvSource({
    "7d1c0b52-7bca-419a-b8b3-e6c16407e118, other, 7d1c0b52",
    "7d1c0b52-7bca-419a-b8b3-e6c16407e118, 7d1c0b52-7bff-419a-b8b3-e6c16407e118, 7d1c0b52-7bc",
    "7d1c0b52-7bca-419a-b8b3-e6c16407e118, 7d1c0b52, 7d1c0b52-",
    "report-7d1c0b52-7bca-419a-b8b3-e6c16407e118, other, report-7d1c0b52",
    "report-1798394960, report-1798394961, report-1798394960",
    "nightly-report-1798394960-for-sales, other, nightly-report-1798394960",
    "nightly-report-1798394960-sales, nightly-report-1798394960-sales-2, nightly-report-1798394960-sales"
  })
  void aShortNameSelectsOneJob(String name, String other, String expected) {
    Scope job = Scope.ofJob(name);
    assertThat(new ShortScopes(List.of(job, Scope.ofJob(other))).name(job)).isEqualTo(expected);
  }
}
