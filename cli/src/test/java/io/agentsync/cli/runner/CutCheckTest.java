package io.agentsync.cli.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CutCheckTest {

  private static final int KIB = 1024;

  /** The pipe holds 1,024 KiB, and the writer of each burst has gone before it is read. */
  @ParameterizedTest
  @CsvSource({
    "true, 1024, 1, true",
    "true, 512, 2049, true",
    "true, 600, 7, false",
    "true, 1024 1, 1, true",
    "true, 500, 2049, false",
    "true, 1024 300, 1, false",
    "false, 1024, 1, false"
  })
  void aBurstThatMayHaveFilledThePipeIsDoubted(
      boolean mayBeNode, String bursts, int line, boolean doubted) {
    int[] left = {0};
    ByteArrayInputStream pipe =
        new ByteArrayInputStream(new byte[0]) {
          @Override
          public synchronized int available() {
            return left[0];
          }
        };
    CutCheck check = new CutCheck(1024 * KIB, pipe, new CutCheck.Writer(0, mayBeNode));
    for (String burst : bursts.split(" ", -1)) {
      left[0] = Integer.parseInt(burst) * KIB;
      while (left[0] > 0) {
        byte[] lines = new byte[Math.min(left[0], CutCheck.CHUNK)];
        for (int end = line - 1; end < lines.length; end += line) {
          lines[end] = '\n';
        }
        left[0] -= lines.length;
        check.note(lines);
      }
    }

    assertThat(check.mayBeCut()).isEqualTo(doubted);
  }
}
