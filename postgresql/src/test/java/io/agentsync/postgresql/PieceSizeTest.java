package io.agentsync.postgresql;

import java.sql.Connection;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import static io.agentsync.postgresql.TestServer.apart;
import static io.agentsync.postgresql.TestServer.open;
import static io.agentsync.postgresql.TestServer.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
  void aSlowCommitOfAFewBytesChangesNothing() {
    size.observe(500, Duration.ofSeconds(2).toNanos());

    assertThat(size.bytes()).isEqualTo(PieceSize.FIRST);
  }
}
