package io.agentsync.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class TableHeadersTest {
  @Test
  void aColumnStaysAsWideAsItsHeaderWhileAnotherCanShrink() {
    List<String> lines =
        new Table("ARRIVED", "WHY")
            .row(Table.truncated("2/3 delivered").atLeast(3), Table.truncated("x".repeat(40)))
            .lines(new TextStyle(false, false, OptionalInt.of(29)));
    assertThat(lines.get(1).indexOf('x')).isEqualTo(lines.get(0).indexOf("WHY"));
  }
}
