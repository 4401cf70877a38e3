package io.agentsync.cli.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.monitor.Snapshots;
import io.agentsync.cli.render.list.ListReport;
import io.agentsync.cli.render.list.SyncPointOrder;
import io.agentsync.cli.text.ColorPolicy;
import io.agentsync.cli.text.JsonText;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.cli.text.Table;
import io.agentsync.cli.text.TextEscaper;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TextWrapper;
import io.agentsync.cli.text.TimeText;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Text;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RenderTest {

  private static final Instant NOW = Instant.parse("2025-03-01T12:00:00Z");

  @ParameterizedTest
  @ValueSource(
      ints = {
        0x00, 0x07, 0x0a, 0x0d, 0x1b, 0x7f, 0x80, 0x9b, 0x9f, 0x200b, 0x200e, 0x2028, 0x2029,
        0x202a, 0x202e, 0x2066, 0x2069, 0xfeff, 0xad, 0x61c, 0xe000, 0x3164, 0x2065
      })
  void deceptiveCharactersAreEscaped(int c) {
    assertThat(TextEscaper.text("a" + Character.toString(c) + "b"))
        .isEqualTo("a\\u%04xb".formatted(c));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\u26a0\ufe0f",
        "1\ufe0f\u20e3",
        "\ud83d\udc69\u200d\ud83d\udcbb",
        "\u0645\u06cc\u200c\u062e\u0648\u0627\u0647\u0645",
        "\u845b\udb40\udd00",
        "\ud83e\udee0",
        "\ud83c\udff4\udb40\udc67\udb40\udc62\udb40\udc73\udb40\udc63\udb40\udc74\udb40\udc7f"
      })
  void emojiAndWordsKeepTheirInvisibleParts(String text) {
    assertThat(TextEscaper.text(text)).isEqualTo(text);
  }

  @Test
  void aFlagCannotHideText() {
    assertThat(TextEscaper.text("\ud83c\udff4" + "\udb40\udc67".repeat(7) + "\udb40\udc7f"))
        .isEqualTo("\ud83c\udff4" + "\\udb40\\udc67".repeat(7) + "\\udb40\\udc7f");
  }

  @Test
  void harmlessCharactersAreKept() {
    String text = "Größe 東京 \ud83d\ude00 a\u0301";
    assertThat(TextEscaper.text(text)).isEqualTo(text);
    assertThat(TextEscaper.text("tag \udb40\udc41 lone \ud800"))
        .isEqualTo("tag \\udb40\\udc41 lone \\ud800");
    assertThat(TextEscaper.ascii("ä~")).isEqualTo("\\u00e4~");
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0s",
    "450, 450ms",
    "999, 999ms",
    "1000, 1s",
    "59999, 59s",
    "60000, 1m",
    "90000, 1m30s",
    "3600000, 1h",
    "5400000, 1h30m",
    "86400000, 1d",
    "97200000, 1d3h",
    "-5, 0s"
  })
  void durationsHaveTwoUnits(long millis, String expected) {
    assertThat(TimeText.length(Duration.ofMillis(millis))).isEqualTo(expected);
  }

  @Test
  void timesAreRelativeToNow() {
    assertThat(TimeText.ago(NOW.minusMillis(12_900), NOW)).isEqualTo("12s ago");
    assertThat(TimeText.ago(NOW.plusSeconds(1), NOW)).isEqualTo("0s ago");
    assertThat(TimeText.until(NOW.plusSeconds(18), NOW)).isEqualTo("in 18s");
    assertThat(TimeText.until(NOW.minusSeconds(3), NOW)).isEqualTo("overdue by 3s");
  }

  @Test
  void overdueSyncPointsComeBeforeWaitingOnes() {
    WaitStatus overdue =
        WaitStatus.barrier(waiting("overdue", NOW.minusSeconds(10), NOW.minusSeconds(3)));
    WaitStatus older =
        WaitStatus.barrier(waiting("older", NOW.minusSeconds(60), NOW.plusSeconds(3)));
    assertThat(SyncPointOrder.PROBLEMS.sort(List.of(older, overdue), List.of(), NOW, true))
        .containsExactly(overdue, older);
    assertThat(SyncPointOrder.DEADLINE.sort(List.of(older, overdue), List.of(), NOW, true))
        .containsExactly(overdue, older);
    ListReport list = Snapshots.list("/store", NOW, List.of(), List.of(overdue, older));
    assertThat(list.table(new TextStyle(false, false, OptionalInt.empty())))
        .containsExactly(
            "Store: /store",
            "",
            "STATE      SYNC POINT  GEN  ARRIVED  WAITING FOR  SINCE  LEFT",
            "! OVERDUE  overdue     2    1/2      b            10s    overdue",
            "~ SYNCING  older       2    1/2      b            1m     3s",
            "",
            "2 sync points: 1 OVERDUE, 1 SYNCING");
  }

  @Test
  void timesInJsonAreUtcWithMilliseconds() {
    Instant start = Instant.parse("2025-03-01T12:00:00.123456789Z");
    String json =
        JsonText.write(
            Snapshots.list(
                    "/s\u202e\u0085",
                    NOW,
                    List.of(),
                    List.of(WaitStatus.barrier(waiting("p", start, start))))
                .json());
    assertThat(json)
        .contains("\"startedAt\":\"2025-03-01T12:00:00.123Z\"")
        .contains("\"timeoutSeconds\":60")
        .contains("\"store\":\"/s\\u202e\\u0085\"");
  }

  @Test
  void escapesKeepColumnsAligned() {
    Table table = new Table("A", "B").row(Table.cell("x\u001b"), Table.cell("y"));
    assertThat(table.lines(new TextStyle(false, true, OptionalInt.empty())))
        .containsExactly("A        B", "x\\u001b  y");
  }

  @Test
  void proseMovesBelowItsRowIfThereIsNoRoomBesideIt() {
    Table table = new Table("ID", "REASON").row(Table.cell("p"), Table.cell("one two three four"));
    assertThat(table.wrapped(new TextStyle(false, true, OptionalInt.of(18))))
        .containsExactly("ID", "p", "    one two three", "    four");
  }

  @Test
  void aColoredLineKeepsItsIndentWhenItWraps() {
    assertThat(TextWrapper.of("\u001b[2m  one two\u001b[0m", 7))
        .containsExactly("\u001b[2m  one\u001b[0m", "  \u001b[2mtwo\u001b[0m");
  }

  @Test
  void emptyPlainFieldsAreDashes() {
    assertThat(PlainLine.of("a\tb", Optional.empty(), "", Set.of("z", "y")))
        .isEqualTo("a\\u0009b\t-\t-\ty,z");
  }

  @ParameterizedTest
  @CsvSource({
    "AUTO,   true,  '',         '',    true",
    "AUTO,   false, '',         '',    false",
    "AUTO,   true,  NO_COLOR,   1,     false",
    "AUTO,   true,  NO_COLOR,   '',    true",
    "AUTO,   true,  TERM,       dumb,  false",
    "AUTO,   false, CLICOLOR_FORCE, 1, true",
    "AUTO,   false, CLICOLOR_FORCE, 0, false",
    "ALWAYS, false, NO_COLOR,   1,     true",
    "NEVER,  true,  CLICOLOR_FORCE, 1, false",
  })
  void aToneSetsTheColor(
      ColorPolicy policy, boolean terminal, String name, String value, boolean allowed) {
    assertThat(policy.allows(terminal, Map.of(name, value))).isEqualTo(allowed);
  }

  @Test
  void noColorOverridesForce() {
    Map<String, String> both = Map.of("NO_COLOR", "1", "CLICOLOR_FORCE", "1");
    assertThat(ColorPolicy.AUTO.allows(true, both)).isFalse();
  }

  private static SyncStatus waiting(String id, Instant start, Instant deadline) {
    return new SyncStatus(
        id,
        Optional.empty(),
        SyncState.SYNCING,
        2,
        Set.of("a", "b"),
        Set.of("a"),
        Set.of("b"),
        Set.of(),
        Optional.of(start),
        Optional.empty(),
        Optional.of(deadline),
        Optional.empty(),
        Duration.ofMinutes(1),
        Duration.ZERO,
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void theStoreOfACommandSurvivesAnAsciiTerminal() throws Exception {
    String store = "/j\u00fc's 5%/\u20ac\ud83d\ude00";
    String shown =
        new TextStyle(false, false, OptionalInt.empty())
            .shown(Text.command(List.of("printf", "%s", "--store", store)));

    Process shell = new ProcessBuilder("sh", "-c", shown).start();
    assertThat(shell.getInputStream().readAllBytes())
        .asString(StandardCharsets.UTF_8)
        .isEqualTo("--store" + store);
  }
}
