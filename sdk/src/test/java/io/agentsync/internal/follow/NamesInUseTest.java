package io.agentsync.internal.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.journal.Space;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NamesInUseTest {

  private static final String QUESTION = new UUID(1, 2).toString();

  private static List<JournalName> names(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> Space.of("agents").journal(prefix + i)).toList();
  }

  private static List<byte[]> notes(int held) {
    return NamesInUse.of(QUESTION, names("held", held)).notes();
  }

  @Test
  void everyHeldNameIsReadBack() {
    assertThat(names("held", 5_000))
        .allMatch(NamesInUse.in(notes(5_000), QUESTION).orElseThrow()::mayHold);
  }

  @Test
  void thousandsOfHeldNamesKeepFewOthers() {
    assertThat(names("other", 5_000))
        .filteredOn(NamesInUse.in(notes(5_000), QUESTION).orElseThrow()::mayHold)
        .hasSizeLessThan(25);
  }

  @Test
  void theSizeIsBounded() {
    assertThat(notes(50_000)).hasSize(128).allMatch(it -> it.length <= Session.MAX_NOTE_BYTES);
  }

  @Test
  void theAnswerToAnotherQuestionDoesNotCount() {
    assertThat(NamesInUse.in(notes(1), "another")).isEmpty();
  }

  @Test
  void aStatementThatLacksAPartDoesNotCount() {
    assertThat(NamesInUse.in(notes(100).subList(0, 2), QUESTION)).isEmpty();
  }

  @Test
  void aPartlyWrittenNoteDoesNotCount() {
    String torn = new String(notes(1).get(0), StandardCharsets.UTF_8).replaceFirst("AAAA", "BBBB");
    assertThat(NamesInUse.in(List.of(torn.getBytes(StandardCharsets.UTF_8)), QUESTION)).isEmpty();
  }
}
