package io.agentsync.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortNameTest {
  @ParameterizedTest
  @CsvSource({"writer-job7,writer", "job7.writer,writer", "writer_job7-2,writer-2"})
  void theRunIsRemovedWhereverItIsAWord(String name, String shown) {
    assertThat(Scope.ofRun(Optional.of("job7")).shortName(name)).isEqualTo(shown);
  }

  @ParameterizedTest
  @CsvSource({"job7,writer-job77", "job7,job7", "test,tester", "1,worker-1"})
  void otherNamesStayAsTheyAre(String job, String name) {
    assertThat(Scope.ofJob(job).shortName(name)).isEqualTo(name);
  }
}
