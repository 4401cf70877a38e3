package io.agentsync.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.internal.syncpoint.CauseFacts.Wait;
import io.agentsync.internal.syncpoint.SyncRecord.Timeout;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Moment;
import io.agentsync.testing.TestSize;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cause in a record that ends a generation. */
@Tag("needs-time")
class CauseCodecTest {

  private static final Moment THEN = new Moment(Instant.EPOCH, Optional.empty(), 0);
  private static final Timeout PLAIN = new Timeout("t", 1, "n", "spec:n", Optional.empty(), THEN);

  @Test
  void sp21_anyCauseIsReadAsItWasWritten_andTakesLessThan2KB() throws Exception {
    Random random = new Random(TestSize.SEED);
    for (int i = 0; i < 300; i++) {
      int length = random.nextInt(125);
      Set<String> agents =
          IntStream.rangeClosed(0, random.nextInt(1 << random.nextInt(10)))
              .mapToObj(n -> "a".repeat(length) + n)
              .collect(Collectors.toSet());
      int[] characters =
          random.ints(random.nextInt(500), 0, 1 << (6 + random.nextInt(15))).toArray();
      String text = new String(characters, 0, characters.length);
      CauseFacts cause =
          new CauseFacts(
                  CauseKind.DIED,
                  agents,
                  Map.of(),
                  Collections.nCopies(8, new Wait("p", agents, agents)))
              .with(Fact.SINCE, Instant.EPOCH)
              .with(Fact.PROCESS, "pid 1 on " + "h".repeat(64))
              .with(Fact.TEXT, text)
              .with(Fact.ACTION, text);
      Timeout record = new Timeout("t", 1, "n", "spec:n", Optional.of(cause.shortened()), THEN);
      byte[] line = SyncRecordCodec.encode(record);

      assertThat(SyncRecordCodec.decode(line)).isEqualTo(record);
      assertThat(line.length - SyncRecordCodec.encode(PLAIN).length).isLessThan(2_000);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "null",
        "7",
        "\"text\"",
        "[]",
        "{}",
        "{\"kind\":\"OF_THE_FUTURE\",\"agents\":[]}",
        "{\"kind\":\"DIED\",\"agents\":[\"b\"],\"exit\":7}",
        "{\"kind\":\"DIED\",\"agents\":[\"b\"],\"waits\":[null]}"
      })
  void sp21_aRecordCounts_whateverItsCauseIs(String cause) throws Exception {
    String line =
        new String(SyncRecordCodec.encode(PLAIN), StandardCharsets.UTF_8)
            .replace("\"at\"", "\"cause\":" + cause + ",\"at\"");

    assertThat(SyncRecordCodec.decode(line.getBytes(StandardCharsets.UTF_8))).isEqualTo(PLAIN);
  }
}
