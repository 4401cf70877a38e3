package io.agentsync.cli.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.cli.testing.QuickStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code fanout --outfile}, with inputs that are separated by commas here. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(120)
class FanoutOutfileTest {

  private static final String ECHO = "printf %s \"$1\"";

  @TempDir Path directory;
  @TempDir Path store;

  @BeforeEach
  void createStore() throws IOException {
    QuickStore.create(store);
  }

  private Ran run(String template, String inputs, String script, String... options) {
    String[] start = Tool.plus(new String[] {"fanout", "f", "-0", "--outfile", template}, options);
    return Tool.in(Map.of("AGENT_SYNC_STORE", store.toString(), "AGENT_SYNC_JOB", "j"))
        .inDirectory(directory)
        .reading(
            new ByteArrayInputStream(inputs.replace(',', '\0').getBytes(UTF_8)),
            Tool.plus(start, "--", "sh", "-c", "cd \"$0\"; " + script, directory.toString()));
  }

  private Path file(String name) {
    return directory.resolve(name);
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(file(name).getParent());
    return Files.writeString(file(name), text);
  }

  private String[] visibleIn(String name) {
    return file(name).toFile().list((parent, it) -> !it.startsWith("."));
  }

  @Test
  void eachResultGoesToItsOwnPath() {
    assertThat(run("de/{}.txt", "./x/y/b,a,/abs/c", ECHO).lines())
        .containsExactly("de/x/y/b.txt", "de/a.txt", "de/abs/c.txt");
    assertThat(file("de/x/y/b.txt")).hasContent("./x/y/b");
    assertThat(file("de/abs/c.txt")).hasContent("/abs/c");
  }

  @Test
  @Tag("needs-time")
  void namesStayText_alsoWhenTheirResultsAreReplaced() {
    List<String> names = List.of("a b", "'\"$1", "x\ny\tz", "-n", "a..b", "{}", "n".repeat(255));
    run("de/{}", String.join(",", names), "echo old");
    run("de/{}", String.join(",", names), ECHO);
    assertThat(visibleIn("de")).containsExactlyInAnyOrderElementsOf(names);
    names.forEach(it -> assertThat(file("de/" + it)).hasContent(it));
  }

  @Test
  void anEmptyResultIsAnEmptyFile() {
    run("de/{}", "a", "true");
    assertThat(file("de/a")).isEmptyFile();
  }

  @Test
  void withoutThePlaceholder_allOutputGoesToOneFile() {
    assertThat(run("all.txt", "a,b", ECHO).out()).isEmpty();
    assertThat(file("all.txt")).hasContent("a\nb\n");
  }

  @ParameterizedTest
  @CsvSource({"all.txt", "de/{}"})
  void aDryRunCreatesNothing(String outfile) {
    assertThat(run(outfile, "a", ECHO, "--dry-run").out()).contains("sh -c");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aDryRunRefusesAnUnsafePath() {
    assertThat(run("de/{}", "../a", ECHO, "--dry-run").err()).contains("leads out of");
  }

  @Test
  void itFollowsAnotherPlaceholder() {
    run("de/{}-%%", "a", ECHO, "-I", "%%");
    assertThat(file("de/{}-a")).hasContent("a");
  }

  @Test
  void jsonGoesToStandardOutput() {
    assertThat(run("de/{}", "a", ECHO, "--json").out()).contains("\"success\":true");
    assertThat(visibleIn("de")).containsExactly("a");
  }

  @Test
  @Tag("needs-time")
  void aFailedBatchWritesItsResults_andDeletesNothing() {
    run("de/{}", "a,b,c", "echo old");
    assertThat(run("de/{}", "a,b", "[ $1 = a ] && echo new").code()).isEqualTo(1);
    assertThat(file("de/a")).hasContent("new");
    assertThat(file("de/b")).hasContent("old");
    assertThat(file("de/c")).hasContent("old");
  }

  @Test
  void anIdenticalFileIsLeftAlone() throws IOException {
    run("de/{}", "a", ECHO);
    Files.setLastModifiedTime(file("de/a"), FileTime.fromMillis(0));
    run("de/{}", "a", ECHO);
    assertThat(Files.getLastModifiedTime(file("de/a")).toMillis()).isZero();
  }

  @Test
  void aResultThatWasEditedIsKept() throws IOException {
    run("de/{}", "a", ECHO);
    write("de/a", "edited");

    assertThat(run("de/{}", "a", "echo new").err()).contains("a.bak");

    assertThat(file("de/a")).hasContent("new");
    assertThat(file("de/a.bak")).hasContent("edited");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{.}", "{/}", "{#}", "{1}", "{name}", "{}/{/.}"})
  void anotherPlaceholderIsRefused(String other) {
    Ran ran = run("de/" + other + ".txt", "a", "touch ran");

    assertThat(ran.err()).containsPattern("use --outfile 'de/.*\\{}.txt'");
    assertThat(ran.code()).isEqualTo(2);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void theUsualPlaceholderIsRefused_ifAnotherOneWasChosen() {
    assertThat(run("de/{}", "a", ECHO, "-I", "@@").err()).contains("use --outfile de/@@");
  }

  @Test
  void aPlaceholderInAResultsDirectoryIsRefused() {
    assertThat(run("all", "a", ECHO, "--results-dir", "de/{}").err()).contains("--outfile 'de/{}'");
    assertThat(directory).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({"de/{}, de/a, rw-------", "all, all, rw-rw-rw-", "all, all, r--r-----"})
  void aReplacedFileKeepsItsMode(String outfile, String name, String mode) throws IOException {
    Files.setPosixFilePermissions(write(name, "old"), PosixFilePermissions.fromString(mode));

    run(outfile, "a", "echo new");

    assertThat(file(name)).hasContent("new");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file(name))))
        .isEqualTo(mode);
  }

  @Test
  void aReplacedFileKeepsItsOwner() throws IOException {
    assumeTrue(Files.getAttribute(directory, "unix:uid").equals(0), "needs root");
    Files.setAttribute(write("all", "old"), "unix:uid", 1234);
    Files.setAttribute(file("all"), "unix:gid", 5678);

    run("all", "a", "echo new");

    assertThat(Files.readAttributes(file("all"), "unix:uid,gid"))
        .isEqualTo(Map.of("uid", 1234, "gid", 5678));
  }

  @Test
  void aLinkToAMissingFileStays() throws IOException {
    Files.createSymbolicLink(file("all"), Path.of("target"));

    run("all", "a", "echo new");

    assertThat(file("target")).hasContent("new");
  }

  @Test
  void aBackupDoesNotTakeThePathOfAResult() throws IOException {
    write("de/a", "mine");
    run("de/{}", "a,a.bak", ECHO);
    assertThat(file("de/a.bak2")).hasContent("mine");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{}       | docs/a       | would replace the input",
        "{}       | missing      | would replace the input",
        "docs/{}  | a,docs/a     | would replace the input",
        "soft/{}  | a,docs/a     | would replace the input",
        "de/{}    | hard,docs/a  | would replace the input",
        "de/{}    | a,./a        | would both be written",
        "de/{}    | a,/a         | would both be written",
        "de/{}    | a,a/b        | needs a directory",
        "de/{}    | x/../../a    | leads out of",
        "de/{}    | away/b       | a link leads",
        "de/{}    | broken       | a link leads",
        "de/{}    | loop         | form a loop",
        "de/{}    | hard/b       | is a file",
        "new/{}   | .            | is a directory",
        "docs/a/{} | b           | is a file",
        "de/{}    | .agent-sync-outfiles | its list of results"
      })
  void anUnsafePathIsRefusedBeforeAnyWork(String template, String inputs, String why)
      throws IOException {
    Path input = write("docs/a", "input");
    Files.createDirectory(file("de"));
    Files.createSymbolicLink(file("soft"), Path.of("docs"));
    Files.createLink(file("de/hard"), input);
    Files.createSymbolicLink(file("de/away"), Path.of("../docs"));
    Files.createSymbolicLink(file("de/broken"), Path.of("../nothing"));
    Files.createSymbolicLink(file("de/loop"), Path.of("loop"));

    Ran ran = run(template, inputs, "touch ran");

    assertThat(ran.err()).contains(why);
    assertThat(ran.code()).isEqualTo(2);
    assertThat(directory.toFile().list()).containsExactlyInAnyOrder("docs", "de", "soft");
  }

  @Test
  void aLinkThatAppearsDuringTheBatchIsNotFollowedToAnInput() throws IOException {
    write("a", "input");
    assertThat(run("de/{}", "a", "ln -s ../a de/a; echo x").err()).contains("results are stored");
    assertThat(file("a")).hasContent("input");
  }

  @Test
  void itExcludesAResultsDirectory() {
    assertThat(run("de/{}", "a", ECHO, "--results-dir", "out").err()).contains("conflicts");
    assertThat(directory).isEmptyDirectory();
  }
}
