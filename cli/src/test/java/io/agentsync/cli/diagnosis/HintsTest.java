package io.agentsync.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A mistake on the command line is answered with the whole command that was probably meant. */
@Tag("needs-time")
class HintsTest {

  @TempDir Path directory;

  private Ran run(String call) {
    return Tool.on(directory).run(call.split(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '`',
      value = {
        "meet => sync ID --agent AGENT --with OTHERS",
        "meet p --agent a -w b -t 5s --format json => sync p --agent a --with b --timeout 5s --output json",
        "sync p -t 5s => sync p --timeout 5s --agent AGENT --with OTHERS",
        "wait p -t 5s => wait p --timeout 5s",
        "wait p -timeout=5s => wait p --timeout=5s",
        "wait p 5m => wait p --timeout 5m",
        "wait p --timeout 5 min => wait p --timeout 5min",
        "ls => list",
        "ls -l => list",
        "ps => registry",
        "diag p => diagnose p",
        "show p => diagnose p",
        "check => stats --check",
        "version => --version",
        "run a -- make -j 2 => exec a -- make -j 2",
        "status => list",
        "--format json => --output json",
        "--format json list => list --output json",
        "list --format=json => list --output=json",
        "list -o jsn => list -o json",
        "list -output json => list --output json",
        "list -verbose => list --verbose",
        "list --plain => list --output plain",
        "list --no-color => list --color never",
        "list --status failed => list --state failed",
        "list --watch => monitor",
        "list -n 5 => list --limit 5",
        "list error => list --state error",
        "list build => diagnose build",
        "list agents => registry",
        "list --capability c => registry --capability c",
        "--state error list => list --state error",
        "--older-than 7d => cleanup --older-than 7d",
        "excuse p => excuse p AGENT",
        "excuse p --agent b => excuse p b",
        "excuse --agent=b p --dry-run => excuse p b --dry-run",
        "extend p --by 5m => extend p 5m",
        "extend 5m p => extend p 5m",
        "status --agent a active => status a active",
        "status active a => status a active",
        "cleanup --force => cleanup",
        "cleanup --older-than 7d -y => cleanup --older-than 7d",
        "--cleanup --force => cleanup",
        "cleanup -n => cleanup --dry-run",
        "cleanup --all => cleanup --state completed,error",
        "cleanup 7d => cleanup --older-than 7d",
        "cleanup --older-than 7 => cleanup --older-than 7d",
        "abort p --force => abort p",
        "abort p took too long => abort p --reason 'took too long'",
        "force p --reason took too long -q => force p --reason 'took too long' -q",
        "exec -- make => exec AGENT -- make",
        "exec -- sh test => exec AGENT -- sh test",
        "exec --agent a -- make => exec a -- make",
        "exec a => exec a -- COMMAND",
        "exec ./job => exec AGENT -- ./job",
        "sync p a b c => sync p --agent a --with b,c",
        "sync p --agent a --with b c => sync p --agent a --with b,c",
        "arrive p --agent a --wait => sync p --agent a",
        "withdraw p#1 a => withdraw 'p#1' --agent a",
        "register a --meta team:blue => register a --meta team=blue",
        "register a --meta key=value --rol r => register a --meta key=value --role r",
        "setup cluade => setup claude",
        "arrive p --agent a --payload report.json => arrive p --agent a --payload @report.json",
        "arrive p --agent a --payload=done => arrive p --agent a '--payload=\"done\"'",
      })
  void theHintIsTheWholeCommand(String typed, String meant) {
    Ran ran = run(typed);
    assertThat(ran.err()).endsWith("; did you mean: sync-diag " + meant + "\n").hasLineCount(1);
    assertThat(ran.code()).isEqualTo(2);
    assertThat(directory).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "deregister a --dry-run",
        "cleanup --agent b",
        "list --older-than 7d",
        "force p b",
        "diagnose --agent b"
      })
  void noHintDoesMoreThanWasAskedFor(String typed) {
    assertThat(run(typed).err()).endsWith("--help)\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ls --store postgresql://me:SECRET@127.0.0.1/db",
        "ls --store=postgresql://me:SE/CRET@127.0.0.1/db",
        "ls --store=me:SECRET@127.0.0.1/db",
        "ls --store zookeeper://127.0.0.1/ns?digest=me:SECRET",
        "list postgresql://127.0.0.1/db?password=SECRET"
      })
  void aHintRepeatsNoPassword(String typed) {
    assertThat(run(typed).err()).contains("***").doesNotContain("CRET");
  }

  @Test
  void anOutfileInAMissingDirectoryIsExplained() {
    Path file = directory.resolve("none/x");
    assertThat(run("list --outfile " + file).err())
        .contains("cannot write " + file + ": its directory does not exist\n");
  }

  @Test
  void anAgentThatIsNotRequiredIsToldSo() {
    run("arrive p --agent a --with b");
    assertThat(run("arrive p --agent z").err())
        .contains("z is not in the team: generation 1 of \"p\" requires {a, b}");
  }
}
