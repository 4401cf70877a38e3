package io.agentsync.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.syncpoint.JobRecord;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The records that describe jobs as a whole, as JSON. */
class JobRecordCodecTest {

  private static final PublishedSchema SCHEMA = PublishedSchema.of("job-record");
  private static final Instant AT = Instant.parse("2025-01-01T08:00:00.123Z");

  static List<JobRecord> records() {
    return List.of(
        new JobRecord.Current(AT),
        new JobRecord.Cancel("op", "ops", Optional.empty(), AT),
        new JobRecord.Cancel("op", "ops", Optional.of("two\nlines"), AT),
        new JobRecord.Past("nightly/1", AT.minusSeconds(1), AT),
        new JobRecord.Checked(AT));
  }

  @ParameterizedTest
  @MethodSource("records")
  void aRecordConformsToTheSchemaAndIsReadBackUnchanged(JobRecord record) throws Exception {
    byte[] line = JobRecordCodec.encode(record);

    SCHEMA.assertAccepts(new String(line, StandardCharsets.UTF_8));
    assertThat(JobRecordCodec.decode(line)).isEqualTo(record);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'kind':'other'",
        "'kind':'cancel','op':'1'",
        "'kind':'past','job':'two words','used':'2025-01-01T08:00:00Z'"
      })
  void theSchemaAndTheCodecRefuseTheSameLines(String fields) {
    String line = "{%s,'at':'%s'}".formatted(fields, AT).replace('\'', '"');

    SCHEMA.assertRefuses(line);
    assertThatThrownBy(() -> JobRecordCodec.decode(line.getBytes(StandardCharsets.UTF_8)))
        .isInstanceOf(DamagedRecordException.class);
  }
}
