package io.agentsync.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.Main;
import io.agentsync.cli.testing.ReleasedBuild;
import io.agentsync.cli.testing.Tool;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/**
 * One version of what a member's machine has installed.
 *
 * @param member the command that starts a member, without its arguments
 * @param tool the command that starts {@code sync-diag}
 * @param inContainer whether each start of the member gets a container
 */
record MemberBuild(String name, List<String> member, List<String> tool, boolean inContainer) {

  private static final String SOURCE = "src/test/java/io/agentsync/cli/upgrade/LedgerMember.java";

  static MemberBuild current(Class<? extends LedgerMember> program) {
    return new MemberBuild(
        "current", Tool.java(program.getName()), Tool.java(Main.class.getName()), false);
  }

  /** Returns a member that does the work of {@link LedgerMember} under {@code sync-diag phases}. */
  static MemberBuild ofCommand() {
    List<String> tool = Tool.java(Main.class.getName());
    String script = Path.of("src/test/resources/ledger-member.sh").toAbsolutePath().toString();
    List<String> member = new ArrayList<>(List.of("bash", script));
    member.addAll(tool);
    return new MemberBuild("phases", member, tool, false);
  }

  MemberBuild contained() {
    return new MemberBuild(name + " in a container", member, tool, true);
  }

  /** Compiles {@link LedgerMember} against a release. None of today's classes are on its path. */
  static MemberBuild released(String commit, Path scratch)
      throws IOException, InterruptedException {
    String jar = ReleasedBuild.jar(commit, scratch).toString();
    String classes = Files.createDirectory(scratch.resolve("classes")).toString();
    StringWriter errors = new StringWriter();
    PrintWriter out = new PrintWriter(errors, true);
    int code =
        ToolProvider.findFirst("javac")
            .orElseThrow()
            .run(out, out, "-proc:none", "-cp", jar, "-d", classes, SOURCE);
    assertThat(code).as("LedgerMember must compile against %s:%n%s", commit, errors).isZero();
    return new MemberBuild(
        commit,
        java(jar + File.pathSeparator + classes, LedgerMember.class.getName()),
        java(jar, Main.class.getName()),
        false);
  }

  private static List<String> java(String classPath, String mainClass) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return List.of(
        java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classPath, mainClass);
  }
}
