package io.agentsync.model.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.text.Scope;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SameReasonTest {
  private static final Scope ONE = Scope.ofJob("monday");
  private static final Scope TWO = Scope.ofJob("tuesday");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          HTTP 429 (request 0b0e6b1c-9f1d-4c55-8a4e-2f3f4b5c6d7e) | HTTP 429 (request aaaaaaaa-401d-4c55-8a4e-123456789012)
          HTTP 429 req_AbCdEf | HTTP 429 req_011CXyz9
          {"request_id":"abcXYZ"} | {"request_id":"429"}
          timed out after 450 ms | timed out after 1.2s
          retry in 1m30s | retry in 500ms
          pid 412 is gone | pid 77123 is gone
          at 2025-01-01T08:00:00Z | at 2025-02-11T19:30:05.123Z
          no file /out/monday/a | no file /out/tuesday/a
          trace 7f3a9c01 | trace 12345678
          """)
  void whatChangesEachTimeDoesNotCount(String one, String two) {
    assertThat(SameReason.ofError(one, ONE)).isEqualTo(SameReason.ofError(two, TWO));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          HTTP 401 | HTTP 429
          request failed: 401 | request failed: 429
          HTTP/1.1 500 | HTTP/1.1 503
          http_401 | http_429
          {"status":401,"id":7} | {"status":429,"id":7}
          exited with code 1 | exited with code 2
          ORA-00942 | ORA-01017
          S3Exception | Http2Exception
          key expired | context too long
          """)
  void differentErrorsStayApart(String one, String two) {
    assertThat(SameReason.ofError(one, ONE)).isNotEqualTo(SameReason.ofError(two, ONE));
  }

  @ParameterizedTest
  @CsvSource({
    "w-monday, w-tuesday, true",
    "solar-7k2m9x4qhd0c, wind-0123456789ab, true",
    "w-4711, w-815, true",
    "solar, wind, false",
    "w-1, w-2, false"
  })
  void agentsAreComparedWithoutTheirSuffixes(String one, String two, boolean same) {
    assertThat(SameReason.ofAgent(one, ONE).equals(SameReason.ofAgent(two, TWO))).isEqualTo(same);
  }
}
