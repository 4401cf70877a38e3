package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.Main;
import io.agentsync.cli.testing.Checkout;
import io.agentsync.cli.testing.Tool;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** What a script that has recorded a store does with today's tool. */
record SampleScript(List<String> calls, List<String> output) {

  /** Runs a script from the test resources in a directory, and requires it to succeed. */
  static SampleScript run(String name, String store, Path directory) throws Exception {
    Path bin = Files.createDirectory(directory.resolve("bin"));
    String tool =
        Tool.java(Main.class.getName()).stream().collect(Collectors.joining("' '", "'", "'"));
    Checkout.makeExecutable(
        Files.writeString(bin.resolve("sync-diag"), "#!/bin/sh\nexec " + tool + " \"$@\"\n"));
    Path calls = Files.createFile(directory.resolve("calls"));
    Path out = directory.resolve("out");
    Path err = directory.resolve("err");
    ProcessBuilder builder =
        new ProcessBuilder("sh", Path.of("src/test/resources", name).toAbsolutePath().toString())
            .directory(directory.toFile())
            .redirectInput(new File("/dev/null"))
            .redirectOutput(out.toFile())
            .redirectError(err.toFile());
    builder.environment().put("PATH", bin + File.pathSeparator + System.getenv("PATH"));
    builder.environment().put("LC_ALL", "C.UTF-8");
    builder.environment().put("AGENT_SYNC_STORE", store);

    Process script = builder.start();
    try {
      assertThat(script.waitFor()).as(Files.readString(err)).isZero();
    } finally {
      script.descendants().forEach(ProcessHandle::destroyForcibly);
      script.destroyForcibly();
    }
    return new SampleScript(Files.readAllLines(calls), Files.readAllLines(out));
  }
}
