package io.agentsync.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rule for valid names, and the error messages for invalid ones. */
class NamesTest {

  private static final String FIRST =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_";
  private static final String LATER = FIRST + ".-:/@+";

  @Test
  void lengthsAreFrom1To128() {
    assertThat(Names.allowed("a")).isTrue();
    assertThat(Names.allowed("a".repeat(128))).isTrue();
    assertThat(Names.allowed("")).isFalse();
    assertThat(Names.allowed("a".repeat(129))).isFalse();
  }

  @Test
  void everyCharacterOfTheRuleAndNoOther() {
    for (char c = 0; c < Character.MAX_VALUE; c++) {
      assertThat(Names.allowed("" + c))
          .as("\\u%04x first", (int) c)
          .isEqualTo(FIRST.indexOf(c) >= 0);
      assertThat(Names.allowed("a" + c)).as("\\u%04x", (int) c).isEqualTo(LATER.indexOf(c) >= 0);
    }
  }

  @Test
  void aRefusalQuotesTheRuleAndShowsWhatWasSaid() {
    assertThatThrownBy(() -> Names.require("agent ID", "a\u001b b"))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessage(
            "\"a\\u001b b\" is not a valid agent ID. Use 1 to 128 of the characters A-Z a-z 0-9 . _ - : / @ +, the first one a letter, digit or _. Try \"a-b\".");
    assertThatThrownBy(() -> Names.require("agent ID", null))
        .hasMessageContaining("must not be null");
  }

  @ParameterizedTest
  @CsvSource({
    "Senior Research Analyst, senior-research-analyst",
    "J\u00fcrgen, jurgen",
    "Ju\u0308rgen, jurgen",
    "S\u00f8ren Stra\u00dfe, soren-strasse",
    "QA - lead (2), qa-lead-2",
    "../p, p",
    "\u7814\u7a76\u5458, review-1",
    "'', review-1"
  })
  void aRefusalShowsTheNameAsTyped_andAValidOne(String typed, String valid) {
    assertThatThrownBy(() -> Names.require("agent ID", typed))
        .hasMessageStartingWith("\"" + typed + "\" is not")
        .hasMessageEndingWith("\"" + valid + "\".");
  }

  @Test
  void aRefusalNamesACharacterThatCannotBeSeen() {
    assertThatThrownBy(() -> Names.require("run", "a\u200db")).hasMessageContaining("U+200D");
  }

  @Test
  void aRefusalGivesTheLengthOfALongName() {
    assertThatThrownBy(() -> Names.require("run", "a".repeat(129)))
        .hasMessageContaining("It is 129 characters long.");
  }

  @Test
  void aListInOneNameIsPointedOut() {
    assertThatThrownBy(() -> Names.requireAll("agent ID", List.of("b,c")))
        .hasMessageContaining("pass each one separately");
  }

  @Test
  void aSetIsRefusedForOneOfThem_andWhereThereIsNone() {
    assertThatThrownBy(() -> Names.requireAll("agent ID", Arrays.asList("a", null)))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining(Names.RULE);
    assertThatThrownBy(() -> Names.requireAll("agent ID", null))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("The set of agent IDs must not be null");
    Names.requireAll("agent ID", List.of("a", "b"));
  }
}
