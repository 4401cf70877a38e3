package io.agentsync.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import org.junit.jupiter.api.Test;

class BusyFilesTest {

  private int calls;

  @Test
  void aRefusedCallIsRetried() throws IOException {
    assertThat(BusyFiles.retry(3, () -> failTwice(new AccessDeniedException("f")))).isEqualTo(3);
  }

  @Test
  void theLastRefusalIsReported() {
    assertThatThrownBy(() -> BusyFiles.retry(2, () -> failTwice(new AccessDeniedException("f"))))
        .isInstanceOf(AccessDeniedException.class);
  }

  @Test
  void aMissingFileIsReportedImmediately() {
    assertThatThrownBy(() -> BusyFiles.retry(3, () -> failTwice(new NoSuchFileException("f"))))
        .isInstanceOf(NoSuchFileException.class);
  }

  private int failTwice(IOException failure) throws IOException {
    if (++calls <= 2) {
      throw failure;
    }
    return calls;
  }
}
