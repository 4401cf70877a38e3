package io.agentsync.cli.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeStartTest {

  /** The file mentions /usr/bin/node, and may be a script or a document. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          FILE                               | OPTIONS
          sh FILE                            | OPTIONS
          /bin/bash -euo pipefail FILE       | OPTIONS
          timeout 2m env A=b python3 -u FILE | OPTIONS
          sh -c /usr/bin/node                | OPTIONS
          env -i node app.js                 | UNCERTAIN
          timeout -s KILL 60 sh FILE         | OPTIONS
          flock lock sh FILE                 | OPTIONS
          sh checked.sh NODE app.js          | OPTIONS
          sh OUTER                           | OPTIONS
          sh -c $RUNTIME                     | OPTIONS
          env NODE_OPTIONS= sh FILE          | UNCERTAIN
          sudo sh FILE                       | NONE
          node --permission app.js           | NONE
          sh -c /bin/node\"--permission\"      | NONE
          python3 -c run(/bin/node,user=1)   | NONE
          node app.js                        | WRAPPER
          cat FILE                           | WRAPPER
          timeout 2m cat FILE                | WRAPPER
          llm github.com/nodejs/node         | WRAPPER
          sh -c cat FILE                     | WRAPPER
          python3 translate.py FILE          | WRAPPER
          """)
  void onlyTheProgramAndItsScriptsCount(
      String command, NodeStart.Reach reach, @TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("file.sh"), "/usr/bin/node app.js\n");
    Path outer = Files.writeString(directory.resolve("outer"), ". $(dirname $0)/file.sh\n");
    Path node = Files.createFile(directory.resolve("node"));
    assertThat(node.toFile().setExecutable(true)).isTrue();
    List<String> words =
        List.of(
            command
                .replace("FILE", file.toString())
                .replace("OUTER", outer.toString())
                .replaceAll("\\bNODE\\b", node.toString())
                .split(" ", -1));

    assertThat(new NodeStart(Map.of("RUNTIME", node.toString())).of(words, true)).isEqualTo(reach);
  }
}
