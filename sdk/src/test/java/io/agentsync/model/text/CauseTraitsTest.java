package io.agentsync.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.CauseKind;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CauseTraitsTest {

  @Test
  void theTableHasExactlyOneRowForEachKind() {
    assertThat(Stream.of(CauseKind.values()).map(CauseTraits::of))
        .containsExactly(CauseTraits.values());
  }
}
