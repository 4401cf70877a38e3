package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.cli.testing.Tool.Ran;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The layout of {@code explain -o html}, as {@code timeline-check.html} measures it. */
@Tag("needs-special-program")
class TimelineInChromiumTest {

  @TempDir private Path store;
  @TempDir private Path browser;

  @Test
  void threeGenerationsAreReadable() throws Exception {
    assertThat(faults(page(new PastWaits(store).three()))).isEqualTo("none");
  }

  @Test
  void threeHundredGenerationsAreReadable() throws Exception {
    assertThat(faults(page(new PastWaits(store).nights()))).isEqualTo("none");
  }

  @Test
  void aSpoiltPageIsNoticed() throws Exception {
    String spoilt =
        page(new PastWaits(store).three())
            .replace("</style>", "dd { margin-top: -1em } h1 { width: 900px }</style>")
            .replace("id='g", "id='x");
    assertThat(faults(spoilt)).contains("320px: overlap", "320px: overflow", "opens no details");
  }

  private static String page(PastWaits waits) {
    Ran page = waits.tool().run("explain", "-o", "html");
    assertThat(page.err()).isEmpty();
    return page.out();
  }

  private String faults(String page) throws IOException, InterruptedException {
    String check = Files.readString(Path.of("src/test/resources/timeline-check.html"));
    Path file =
        Files.writeString(
            browser.resolve("check.html"),
            check.replace("{page}", page.replace("&", "&amp;").replace("<", "&lt;")));
    List<String> command =
        new ArrayList<>(
            List.of(
                chromium(),
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--user-data-dir=" + browser.resolve("profile"),
                "--dump-dom",
                file.toUri().toString()));
    if ("root".equals(System.getProperty("user.name"))) {
      command.add(1, "--no-sandbox");
    }
    Path out = browser.resolve("out");
    Path err = browser.resolve("err");
    Process process =
        new ProcessBuilder(command)
            .redirectOutput(out.toFile())
            .redirectError(err.toFile())
            .start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("Chromium ends").isTrue();
    } finally {
      process.destroyForcibly();
    }
    String[] parts = Files.readString(out).split("</?output>", -1);
    assertThat(parts.length).as("Chromium said: %s", Files.readString(err)).isEqualTo(3);
    return parts[1];
  }

  private static String chromium() {
    Optional<Path> found =
        Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
            .map(directory -> Path.of(directory, "chromium"))
            .filter(Files::isExecutable)
            .findFirst();
    assumeTrue(found.isPresent(), "chromium is not on the PATH");
    return found.orElseThrow().toString();
  }
}
