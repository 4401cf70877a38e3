package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.machine.PathSyntax;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PsqlFilesTest {

  @TempDir Path directory;

  private PsqlFiles files(PathSyntax platform) {
    return PsqlFiles.of(
        Map.of("HOME", directory + "/home", "APPDATA", directory + "/data"), platform);
  }

  private Path create(String name) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    return Files.createFile(directory.resolve(name));
  }

  @ParameterizedTest
  @CsvSource({"DRIVES,data/postgresql/root.crt", "ONE_ROOT,home/.postgresql/root.crt"})
  void onlyWindowsPrefersAppData(PathSyntax platform, String expected) throws IOException {
    create("data/postgresql/root.crt");
    create("home/.postgresql/root.crt");

    assertThat(files(platform).tlsFile("root.crt"))
        .contains(directory.resolve(expected).toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"data/postgresql", "home"})
  void windowsFindsTheServiceFileInEitherPlace(String place) throws IOException {
    Path file = create(place + "/.pg_service.conf");

    assertThat(files(PathSyntax.DRIVES).serviceFile()).isEqualTo(file);
  }
}
