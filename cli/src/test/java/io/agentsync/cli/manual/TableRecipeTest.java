package io.agentsync.cli.manual;

import static io.agentsync.cli.testing.Installed.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Page;
import io.agentsync.cli.testing.ReadersShell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the shell guide's script for a table on what a spreadsheet really exports. */
@Tag("ci")
@Timeout(120)
class TableRecipeTest {

  @TempDir Path directory;

  @Test
  void everyRowGetsItsOwnAnswer() throws IOException {
    assumeInstalled("python3");
    try (ReadersShell shell = new ReadersShell(directory)) {
      shell.save("table.py", Page.of("docs/shell.md").blocks("python").get(0).text());
      shell.save(
          "ask.py",
          """
          import json, sys
          row = json.loads(sys.argv[1])
          if row["text"] != "quiet":
              print(row["id"] + ":" + row["text"].upper())
          """);
      shell.save(
          "export.csv",
          "\uFEFFid,text\r\n9,\"a, \"\"b\"\"\"\r\n\r\n10,\"x\r\ny\"\r\n3,quiet\r\n2,é\r\n2,é\r\n");

      assertThat(
              shell.run(
                  "python3 table.py export.csv --store store --job j -- python3 ask.py 2>log"))
          .isEqualTo(
              String.join(
                  "\r\n",
                  "id,text,answer",
                  "9,\"a, \"\"b\"\"\",\"9:A, \"\"B\"\"\"",
                  "10,\"x\r\ny\",\"10:X\r\nY\"",
                  "3,quiet,",
                  "2,é,2:É",
                  "2,é,2:É",
                  ""));
    }
  }
}
