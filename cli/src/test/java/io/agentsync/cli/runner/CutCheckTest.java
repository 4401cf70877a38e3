package io.agentsync.cli.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CutCheckTest {

  /** The file mentions /usr/bin/node, and may be a script or a document. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          FILE                               | true
          sh FILE                            | true
          /bin/bash -euo pipefail FILE       | true
          timeout 2m env A=b python3 -u FILE | true
          sh -c /usr/bin/node                | true
          env -i node app.js                 | true
          timeout -s KILL 60 sh FILE         | true
          flock lock sh FILE                 | true
          sh checked.sh NODE app.js          | true
          cat FILE                           | false
          timeout 2m cat FILE                | false
          llm github.com/nodejs/node         | false
          sh -c cat FILE                     | false
          python3 translate.py FILE          | false
          """)
  void onlyTheProgramAndItsScriptCount(String command, boolean bypasses, @TempDir Path directory)
      throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "/usr/bin/node app.js\n");
    Path node = Files.createFile(directory.resolve("node"));
    assertThat(node.toFile().setExecutable(true)).isTrue();
    List<String> words =
        List.of(
            command
                .replace("FILE", file.toString())
                .replace("NODE", node.toString())
                .split(" ", -1));

    assertThat(CutCheck.mayBypass(words, word -> false, () -> true)).isEqualTo(bypasses);
  }
}
