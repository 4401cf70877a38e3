package io.agentsync.cli.manual;

import static io.agentsync.testing.Installed.assumeInstalled;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.ReadersShell;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs {@code examples/table.py} on what spreadsheets export. In the tables here, "/" ends a row,
 * "~" is a line break in a cell, "→" is a tab, and "^" is a byte-order mark.
 */
@Tag("needs-time")
@Timeout(120)
class TableRecipeTest {

  private Path directory;
  private ReadersShell shell;

  @BeforeEach
  void open(@TempDir Path temporary) throws IOException {
    assumeInstalled("python3");
    directory = temporary;
    shell = new ReadersShell(directory);
    Files.writeString(directory.resolve("calls"), "");
    shell.run("cd ..");
  }

  @AfterEach
  void close() {
    if (shell != null) {
      shell.close();
    }
  }

  private static byte[] bytes(String table, Charset charset) {
    return table
        .replace("/", "\r\n")
        .replace('~', '\n')
        .replace('→', '\t')
        .replace('^', '\uFEFF')
        .getBytes(charset);
  }

  /** Returns the messages and the exit code. */
  private String label(byte[] table, String options, String script) throws IOException {
    Files.write(directory.resolve("in.csv"), table);
    shell.save("model.sh", "printf '%s\\n' \"$1\" >>calls; " + script);
    return shell.run(
        "python3 home/examples/table.py in.csv --store store --job j -P1 %s -- sh model.sh >out.csv; echo $?"
            .formatted(options));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UTF-8        | id,text/1,"Grüße, 5 €"/2,"a~b"/                | id,text,answer/1,"Grüße, 5 €",ok/2,"a~b",ok/
          UTF-8        | ^id;text/1;Grüße, 5 €/2;"a~b"/                 | ^id;text;answer/1;Grüße, 5 €;ok/2;"a~b";ok/
          UTF-16LE     | ^id→text/1→Grüße, 5 €/2→"a~b"/                 | ^id→text→answer/1→Grüße, 5 €→ok/2→"a~b"→ok/
          UTF-16BE     | id;text/1;Grüße, 5 €/2;"a~b"                   | id;text;answer/1;Grüße, 5 €;ok/2;"a~b";ok/
          windows-1252 | sep=;/id;text/1;Grüße, 5 €/2;"a~b"/            | sep=;/id;text;answer/1;Grüße, 5 €;ok/2;"a~b";ok/
          UTF-8        | Tickets, May;/;/id;text/1;Grüße, 5 €/2;"a~b"/  | Tickets, May;/;/id;text;answer/1;Grüße, 5 €;ok/2;"a~b";ok/
          UTF-8        | Tickets/id,text/1,"Grüße, 5 €"//,/2,"a~b"/     | Tickets/id,text,answer/1,"Grüße, 5 €",ok//,/2,"a~b",ok/
          """)
  void everyFormMakesTheSameCalls_andIsKept(Charset charset, String table, String labeled)
      throws IOException {
    assertThat(label(bytes(table, charset), "", "echo ok"))
        .matches(charset.name().startsWith("UTF") ? "0\n" : ".*assumed.*\n0\n");

    assertThat(Files.readAllLines(directory.resolve("calls")))
        .containsExactly(
            "{\"id\": \"1\", \"text\": \"Grüße, 5 €\"}", "{\"id\": \"2\", \"text\": \"a\\nb\"}");
    assertThat(directory.resolve("out.csv")).hasBinaryContent(bytes(labeled, charset));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          text/"Down, again"/     | {"text": "Down, again"}            | text,answer/"Down, again",ok/
          text/Down, again/       | {"text": "Down, again"}            | text;answer/Down, again;ok/
          a,a,answer/1,2,3/       | {"a": "1", "a (2)": "2", "answer": "3"} | a,a,answer,answer (2)/1,2,3,ok/
          id,text,note/1,hello/   | {"id": "1", "text": "hello", "note": ""} | id,text,note,answer/1,hello,,ok/
          """)
  void theCommandSeesEveryCell(String table, String call, String labeled) throws IOException {
    label(bytes(table, UTF_8), "", "echo ok");

    assertThat(directory.resolve("calls")).hasContent(call);
    assertThat(directory.resolve("out.csv")).hasBinaryContent(bytes(labeled, UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a,b;c/1,2;3/                | Both commas and semicolons
          price/1,50/2,50/            | The header may be in row 1 or in row 2
          name/Doe,John/Roe,Jane/     | The header may be in row 1 or in row 2
          Doe, John/Roe, Jane/        | one cell or several
          Tickets//text/Down/Thanks/  | may be a title or the header
          id,text/1,Down, again/      | Row 2 has more cells
          id;text/1;"Down/2;Thanks/   | Row 2 is not valid CSV
          Who,,What/id,name,text/     | has no name
          Day,Monday//id,text/1,a/    | may be a title or the header
          T,/Exported:,x/,/a,b/c,d/   | may be a title or the header
          T/a;b/Why?;/How?;/When?;/   | The header may be in row 1 or in row 2
          a/Main St,A,IL/Elm 5,B,MA/  | The header may be in row 1 or in row 2
          q,/Why?,/How?,x/When?,y/    | The header may be in row 1 or in row 3
          sep=;/text/foo/bar;baz/x/   | The header may be in row 1 or in row 3
          /                           | is empty
          """)
  void anAmbiguousTableMakesNoCall(String table, String why) throws IOException {
    assertThat(label(bytes(table, UTF_8), "", "echo ok")).contains(why).endsWith("\n2\n");
    assertThat(directory.resolve("calls")).isEmptyFile();
  }

  @Test
  void windows1252ThatIsPartlyValidUtf8IsRead() throws IOException {
    label(bytes("text/„Gruß“ für Sie/", Charset.forName("windows-1252")), "", "echo ok");

    assertThat(directory.resolve("calls")).hasContent("{\"text\": \"„Gruß“ für Sie\"}");
  }

  @Test
  void theAssumedCodePageIsShownBeforeTheFirstCall() throws IOException {
    label(bytes("id;text/1;ok/2;usługa/", Charset.forName("windows-1250")), "2>>calls", "echo ok");

    assertThat(Files.readAllLines(directory.resolve("calls")).get(0))
        .contains("Windows-1252", "Row 3", "us³uga", "CSV UTF-8");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UTF-8    | id/1/ | ^id,answer/1,é/
          UTF-8    | id~1~ | id,answer~1,é~
          UTF-16LE | id/1/ | id,answer/1,é/
          """)
  void onlyAsciiWithCrlfGainsAByteOrderMark(Charset charset, String table, String labeled)
      throws IOException {
    label(bytes(table, charset), "", "echo é");

    assertThat(directory.resolve("out.csv")).hasBinaryContent(bytes(labeled, charset));
  }

  @Test
  void aLongCellIsRead() throws IOException {
    String title = "x".repeat(200_000);
    label(bytes(title + "//id,text/1,a/", UTF_8), "", "echo ok");

    assertThat(directory.resolve("out.csv")).hasContent(title + "\n\nid,text,answer\n1,a,ok");
  }

  @ParameterizedTest
  @CsvSource({"x, 200000", "é, 70000"})
  void aLongRowThatFitsNoArgumentIsNamed(String letter, int times) throws IOException {
    assertThat(label(bytes("id,text/1,a/2," + letter.repeat(times), UTF_8), "", "echo ok"))
        .contains("too little for row 3.", "into a file")
        .endsWith("\n2\n");
  }

  @Test
  void mixedEncodingsMakeNoCall() throws IOException {
    byte[] table = {'a', '\n', (byte) 0xc3, (byte) 0xbc, '\n', (byte) 0xfc, '\n'};

    assertThat(label(table, "", "echo ok")).contains("Save it as CSV UTF-8");
    assertThat(directory.resolve("calls")).isEmptyFile();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {"=1+1 | '=1+1", "@a | '@a", "- a | '- a", "-1.5 | -1.5"})
  void anAnswerIsNeverAFormula(String answer, String cell) throws IOException {
    label(bytes("id/1/", UTF_8), "", "echo '" + answer + "'");

    assertThat(directory.resolve("out.csv")).hasContent("id,answer\n1," + cell);
  }

  @Test
  void anAnswerThatTheEncodingLacksIsNotLost() throws IOException {
    assertThat(label(bytes("é/1/", Charset.forName("windows-1252")), "", "echo 好"))
        .contains("the table is in UTF-8");
    assertThat(directory.resolve("out.csv")).hasBinaryContent(bytes("^é,answer/1,好/", UTF_8));
  }

  @Test
  void withAtLeast_aFailedRowHasNoAnswer() throws IOException {
    label(bytes("id/1/2/", UTF_8), "--at-least 1", "case $1 in *1*) exit 1; esac; echo ok");

    assertThat(directory.resolve("out.csv")).hasContent("id,answer\n1,\n2,ok");
  }

  @Test
  void aDryRunMakesNoCall() throws IOException {
    assertThat(label(bytes("id/1/2/", UTF_8), "--dry-run", "echo ok")).contains("2 would run");
    assertThat(directory.resolve("calls")).isEmptyFile();
  }
}
