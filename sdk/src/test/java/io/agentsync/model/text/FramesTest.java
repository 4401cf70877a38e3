package io.agentsync.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class FramesTest {
  private static final String OWN = "A.main(A.java:15)";

  @Test
  void aWholeStackOfTheApplicationRunsNoBlock() {
    assertThat(Frames.areOutsideLibrary(List.of(OWN))).isTrue();
  }

  @Test
  void aBlockRunsInsideTheLibrary() {
    String block = "io.agentsync.internal.agent.JoinedAgent.runAndClose(JoinedAgent.java:74)";

    assertThat(Frames.areOutsideLibrary(List.of(OWN, block))).isFalse();
  }

  @Test
  void aStackThatWasCutMayHideABlock() {
    assertThat(Frames.areOutsideLibrary(Collections.nCopies(Frames.MOST, OWN))).isFalse();
  }
}
