package io.agentsync.cli.invocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class DurationConverterTest {

  @ParameterizedTest
  @CsvSource({
    "500ms, PT0.5S",
    "90s, PT1M30S",
    "5m, PT5M",
    "24h, PT24H",
    "7d, PT168H",
    "1h30m, PT1H30M",
    "1d2h3m4s5ms, PT26H3M4.005S",
    "0s, PT0S",
    "30, PT30S",
    "0.25, PT0.25S",
    "1.5h, PT1H30M",
    ".5d, PT12H",
    "0.30000000000000004s, PT0.3S",
    "5min, PT5M",
    "1w, PT168H",
    "2 weeks 1 day, PT360H",
    "3 min 30 s, PT3M30S",
    "2H, PT2H",
    "PT1H, PT1H",
    "p7d, PT168H",
    "pt0.5s, PT0.5S"
  })
  void durationsAreParsed(String text, Duration expected) {
    assertThat(new DurationConverter().convert(text)).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "7x",
        "1M",
        "1h30",
        "1,5h",
        "1e3",
        "-1s",
        "1.5.5h",
        "30m1h",
        "1h1h",
        "s",
        "1 1d",
        "PT-5S",
        "P1M",
        "P",
        "99999999999999999999s",
        "99999999999999999d",
        "٣s"
      })
  void otherTextIsRefused(String text) {
    assertThatThrownBy(() -> new DurationConverter().convert(text))
        .isInstanceOf(TypeConversionException.class)
        .hasMessageContaining("\"" + text + "\" is not a duration")
        .hasMessageContaining("1h30m");
  }

  @ParameterizedTest
  @ValueSource(strings = {"7", "0", "1.5", " 7"})
  void anAgeNeedsItsUnit(String text) {
    assertThatThrownBy(() -> new DurationConverter.Age().convert(text))
        .isInstanceOf(TypeConversionException.class)
        .hasMessageContaining("needs a unit");
  }
}
