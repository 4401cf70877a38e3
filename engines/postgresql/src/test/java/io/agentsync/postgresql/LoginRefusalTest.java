package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginRefusalTest {

  @ParameterizedTest
  @CsvSource({"OTHER, '', true", "GEMINI_CLI, '', false", "GEMINI_CLI, mistyped, true"})
  void theVariableIsAdvisedOnlyWhereItArrives(String marker, String password, boolean advised) {
    String remedy = LoginRefusal.AUTHENTICATION.remedy(Map.of(marker, "1", "PGPASSWORD", password));

    assertThat(remedy).contains("~/.pgpass");
    assertThat(remedy.contains("PGPASSWORD")).isEqualTo(advised);
  }
}
