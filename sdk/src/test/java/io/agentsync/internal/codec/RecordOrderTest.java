package io.agentsync.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.syncpoint.GatherRecord.Start;
import io.agentsync.internal.syncpoint.GatherRecord.Task;
import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import io.agentsync.testing.TestSize;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

/** The order of fields decides how fast a record is read, and nothing else (J-4, J-5). */
@Tag("needs-time")
class RecordOrderTest {

  private static final int CHANGES = 1000;
  private static final List<String> VALUES =
      List.of("null", "0", "-1", "1.5", "true", "\"\"", "\"a\"", "[]", "[\"a\"]", "[null]", "{}");

  private final long seed = TestSize.SEED;
  private final Random random = new Random(seed);

  interface Reader {
    Object read(byte[] line) throws DamagedRecordException, UnknownFormatException;
  }

  /** Reads the records of one kind of journals, as users do and by the JSON library alone. */
  record Codec(String name, Reader reader, Reader library) {
    static final Codec SYNC =
        new Codec(
            "sync point",
            SyncRecordCodec::decode,
            line -> SyncRecordCodec.read(FieldReader.of(Json.readByLibrary(line))));
    static final Codec AGENT =
        new Codec(
            "agent",
            AgentRecordCodec::decode,
            line -> AgentRecordCodec.read(FieldReader.of(Json.readByLibrary(line))));
  }

  static Stream<byte[]> syncLines() {
    return Stream.concat(SyncRecordCodecTest.records(), GatherRecordCodecTest.records())
        .map(SyncRecordCodec::encode);
  }

  static Stream<byte[]> agentLines() {
    return AgentRecordCodecTest.records().map(AgentRecordCodec::encode);
  }

  @ParameterizedTest
  @MethodSource("syncLines")
  void j05_aPlainRecordOfASyncPointIsReadInOnePass(byte[] line) throws Exception {
    PlainLineReader in = new PlainLineReader(line);
    if (PlainLineReader.read(line) != null) {
      SyncRecordCodec.read(in);
      assertThat(in.isAtEnd()).isTrue();
    }
  }

  @Test
  void aDomainThatBeginsLikeTheLastOneIsReadInOnePassToo() throws Exception {
    for (Optional<String> namespace : List.of(Optional.<String>empty(), Optional.of("402"))) {
      Moment at = new Moment(Instant.EPOCH, Optional.of(new Domain("other", namespace)), 1);
      PlainLineReader in =
          new PlainLineReader(
              SyncRecordCodec.encode(
                  new Start("o", "w", Optional.empty(), false, Task.UNKNOWN, at)));

      assertThat(SyncRecordCodec.read(in))
          .isEqualTo(new Start("o", "w", Optional.empty(), false, Task.UNKNOWN, at));
      assertThat(in.isAtEnd()).isTrue();
    }
  }

  @ParameterizedTest
  @MethodSource("agentLines")
  void j05_aPlainRecordOfAnAgentIsReadInOnePass(byte[] line) throws Exception {
    PlainLineReader in = new PlainLineReader(line);
    if (PlainLineReader.read(line) != null) {
      AgentRecordCodec.read(in);
      assertThat(in.isAtEnd()).isTrue();
    }
  }

  @Test
  void j04_changedRecordsAreReadAsTheLibraryReadsThem() throws Exception {
    assertReadTheSameWay(Codec.SYNC, syncLines().toList());
    assertReadTheSameWay(Codec.AGENT, agentLines().toList());
  }

  private void assertReadTheSameWay(Codec codec, List<byte[]> lines) throws Exception {
    int valid = 0;
    for (byte[] line : lines) {
      for (int i = 0; i < CHANGES; i++) {
        String changed = changed(Json.readByLibrary(line));
        Object record = outcome(codec.reader(), changed);
        valid += record instanceof Class ? 0 : 1;
        assertThat(record)
            .as("seed %d, %s: %s", seed, codec.name(), changed)
            .isEqualTo(outcome(codec.library(), changed));
      }
    }
    assertThat(valid).isBetween(lines.size(), lines.size() * CHANGES - 1);
  }

  /** Returns the record in a line, or the class of the exception. */
  private static Object outcome(Reader reader, String line) {
    try {
      return reader.read(line.getBytes(UTF_8));
    } catch (DamagedRecordException | UnknownFormatException e) {
      return e.getClass();
    }
  }

  /** Returns an object with some fields moved, repeated, left out or given another value. */
  private String changed(Map<?, ?> record) {
    List<String> fields = new ArrayList<>();
    record.forEach(
        (name, value) -> fields.add(field(name, JsonMapper.shared().writeValueAsString(value))));
    for (int changes = random.nextInt(3); changes >= 0; changes--) {
      int at = random.nextInt(fields.size());
      int other = random.nextInt(fields.size());
      switch (random.nextInt(4)) {
        case 0 -> Collections.swap(fields, at, other);
        case 1 -> fields.add(at, fields.get(other));
        case 2 -> fields.remove(at);
        default -> {
          String name = fields.get(at).substring(1, fields.get(at).indexOf('"', 1));
          fields.set(at, field(name, VALUES.get(random.nextInt(VALUES.size()))));
        }
      }
    }
    return "{" + String.join(",", fields) + "}";
  }

  private static String field(Object name, String value) {
    return "\"%s\":%s".formatted(name, value);
  }
}
