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
    return Tool.on(directory.resolve("store"))
        .inDirectory(directory)
        .reading(
            new ByteArrayInputStream(input),
            "sync",
            "p",
            "--agent=a",
            "--with=a",
            "--json",
            "--payload",
            payload);
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-8, ''",
    "UTF-8, '\ufeff'",
    "UTF-16LE, ''",
    "UTF-16LE, '\ufeff'",
    "UTF-16BE, ''",
    "UTF-16BE, '\ufeff'"
  })
  void theEncodingOfAFileIsRecognized(Charset charset, String mark) throws IOException {
    String saved = mark + JSON.replace(",", ",\r\n  ") + "\r\n";
    Files.write(directory.resolve("body.json"), saved.getBytes(charset));

    Ran ran = bring("@body.json", new byte[0]);

    assertThat(ran.json().get("payloads").get("a").toString()).isEqualTo(JSON);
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
