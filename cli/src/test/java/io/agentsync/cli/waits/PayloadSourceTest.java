package io.agentsync.cli.waits;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Payloads from files and standard input, as people save them. */
class PayloadSourceTest {

  private static final String JSON = "{\"by\":\"J\u00fcrgen \ud83d\ude00\",\"n\":[1,{\"m\":2.5}]}";

  @TempDir Path directory;

  private Ran bring(String payload, byte[] input) {
    return bring(payload, input, "OK");
  }

  private Ran bring(String payload, byte[] input, String status) {
    return Tool.on(directory.resolve("store"))
        .inDirectory(directory)
        .reading(
            new ByteArrayInputStream(input),
            "sync",
            "p",
            "--agent=a",
            "--with=a",
            "--status=" + status,
            "--json",
            "--payload",
            payload);
  }

  private void saveWithCrLf(Charset charset, String mark) throws IOException {
    String saved = mark + JSON.replace(",", ",\r\n  ") + "\r\n";
    Files.write(directory.resolve("body.json"), saved.getBytes(charset));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\ufeff"})
  void aByteOrderMarkAndCrLfAreIgnored(String mark) throws IOException {
    saveWithCrLf(StandardCharsets.UTF_8, mark);

    Ran ran = bring("@body.json", new byte[0]);

    assertThat(ran.json().get("payloads").get("a").toString()).isEqualTo(JSON);
  }

  @ParameterizedTest
  @CsvSource({"UTF-16LE, ''", "UTF-16LE, '\ufeff'", "UTF-16BE, ''", "UTF-16BE, '\ufeff'"})
  void utf16IsRefused_withTheWayToConvertIt(Charset charset, String mark) throws IOException {
    saveWithCrLf(charset, mark);

    Ran ran = bring("@body.json", new byte[0]);

    assertThat(ran.code()).isEqualTo(2);
    assertThat(ran.err()).contains("@body.json", "UTF-16", "iconv", "Out-File -Encoding utf8");
  }

  /** These bytes are valid UTF-8, too. */
  @ParameterizedTest
  @ValueSource(strings = {"5", "-1.5", "true", "\"a\"", "[1]", "{\"a\":1}", " 1", "\r\n{}"})
  void asciiInUtf16WithoutAMarkIsRefused(String json) {
    for (Charset charset : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
      Ran ran = bring("-", json.getBytes(charset));

      assertThat(ran.code()).isEqualTo(2);
      assertThat(ran.err()).contains("NUL byte", "UTF-16", "iconv");
    }
  }

  @Test
  void aFailureInUtf16IsReported_withTheWayToConvertItsPayload() {
    Ran ran = bring("-", JSON.getBytes(StandardCharsets.UTF_16), "FAILED");

    assertThat(ran.err()).contains("UTF-16", "iconv", "the failure with the payload as text");
    assertThat(ran.out()).contains("FAILED");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "UTF-16LE", "x-UTF-16LE-BOM"})
  void aSecretInAFailuresLogIsMasked_evenInUtf16(Charset charset) {
    String log = "auth failed: ghp_" + "a1".repeat(18) + "\r\n";

    Ran ran = bring("-", log.getBytes(charset), "FAILED");

    assertThat(ran.json().get("payloads").get("a").asString()).contains("auth failed: ***");
  }

  /** A log begins with NULs if it was truncated while its program had it open. */
  @ParameterizedTest
  @ValueSource(ints = {1, 100_000})
  void aFailureIsReportedWithItsLog_withoutItsNuls(int nuls) {
    String log = "\0".repeat(nuls) + "bad key \"ab\0cd\" in row 7\n";

    Ran ran = bring("-", log.getBytes(StandardCharsets.UTF_8), "FAILED");

    assertThat(ran.json().get("payloads").get("a").asString())
        .isEqualTo("bad key \"abcd\" in row 7\n");
  }

  /** A lenient decoder would take the two bytes for a "0". */
  @Test
  void latin1ThatResemblesUtf8IsRefused() {
    Ran ran = bring("-", "\"\u00c0\u00b0\"".getBytes(StandardCharsets.ISO_8859_1));

    assertThat(ran.code()).isEqualTo(2);
    assertThat(ran.err()).contains("line 1 is not valid UTF-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-", "@-"})
  void aPayloadComesFromStandardInput(String name) {
    Ran ran = bring(name, JSON.getBytes(StandardCharsets.UTF_8));

    assertThat(ran.json().get("payloads").get("a").toString()).isEqualTo(JSON);
  }

  @Tag("needs-time")
  @Test
  void aPipeHoldsMoreThanAnArgument() throws Exception {
    Path answer = directory.resolve("answer.json");
    Process process =
        new ProcessBuilder(
                Tool.command(
                    directory.resolve("store"),
                    "sync",
                    "p",
                    "--agent=a",
                    "--with=a",
                    "--json",
                    "--payload=-"))
            .redirectOutput(answer.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String text = "x".repeat(200 * 1024);
    try (var input = process.outputWriter(StandardCharsets.UTF_8)) {
      input.write('"' + text + '"');
    }

    assertThat(process.waitFor()).isZero();
    assertThat(Files.readString(answer)).contains(text);
  }

  @Test
  void anOlderEncodingIsRefused_withTheLine() throws IOException {
    Files.write(
        directory.resolve("old.json"),
        "{\n\"by\":\"J\u00fcrgen\"}".getBytes(StandardCharsets.ISO_8859_1));

    Ran ran = bring("@old.json", new byte[0]);

    assertThat(ran.code()).isEqualTo(2);
    assertThat(ran.err()).contains("@old.json: line 2 is not valid UTF-8", "windows-1252");
  }

  @Test
  void aMistakeInAFileIsNamedByLineAndColumn() {
    Ran ran = bring("-", "{\"a\":1,\n \"b\":x}".getBytes(StandardCharsets.UTF_8));

    assertThat(ran.code()).isEqualTo(2);
    assertThat(ran.err())
        .contains("--payload -: the input is not valid JSON", "(line 2, column 6)");
  }
}
