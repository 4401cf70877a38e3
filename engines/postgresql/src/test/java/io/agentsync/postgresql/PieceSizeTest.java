package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PieceSizeTest {

  private final PieceSize size = new PieceSize();

  private int afterPiecesAt(long bytesPerSecond) {
    for (int i = 0; i < 3; i++) {
      size.observe(size.bytes(), size.bytes() * 1_000_000_000L / bytesPerSecond);
    }
    return size.bytes();
  }

  @Test
  void aFastLinkGetsTheLargestPieces() {
    assertThat(afterPiecesAt(10_000_000)).isEqualTo(PieceSize.LARGEST);
  }

  @Test
  void piecesShrinkWithTheBandwidth() {
    afterPiecesAt(10_000_000);

    assertThat(afterPiecesAt(100_000)).isEqualTo(30_000);
    assertThat(afterPiecesAt(1_000)).isEqualTo(PieceSize.SMALLEST);
  }

  @Test
  void piecesGrowEvenIfEachIsSharedWithReadsThatFindNothing() {
    for (int i = 0; i < 3; i++) {
      size.observe(size.bytes() / 8, Duration.ofMillis(1).toNanos());
    }

    assertThat(size.bytes()).isEqualTo(PieceSize.LARGEST);
  }

  @Test
  void aSlowCommitOfAFewBytesChangesNothing() {
    size.observe(500, Duration.ofSeconds(2).toNanos());

    assertThat(size.bytes()).isEqualTo(PieceSize.FIRST);
  }
}
