package io.agentsync.cli.help;

import io.agentsync.cli.invocation.ExitCode;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;

/** Generates the manual page, in roff. */
public final class ManPage {

  private static final Map<String, String> ENVIRONMENT =
      new TreeMap<>(
          Map.of(
              "AGENT_SYNC_AGENT",
              "Default for --agent in `sync`, `arrive` and `withdraw`.",
              "AGENT_SYNC_JOB",
              "Default for --job, unless --run is given.",
              "AGENT_SYNC_RUN",
              "Default for --run, unless there is a job.",
              "AGENT_SYNC_STORE",
              "Default for --store.",
              "SYNC_DIAG_JAVA_OPTS",
              "Extra options for the JVM, such as -Xmx1g."));

  private final StringBuilder page = new StringBuilder();

  private ManPage() {}

  public static String of(CommandLine tool) {
    SubcommandHelp help = SubcommandHelp.of(tool);
    ManPage page = new ManPage();
    page.macro("TH SYNC-DIAG 1 \"\" \"sync-diag " + ToolVersion.number() + "\"");
    page.macro("SH NAME").text("sync-diag - use, diagnose and repair barriers across processes");
    page.macro("SH SYNOPSIS").text(help.synopsis());
    page.macro("SH DESCRIPTION").text(help.description());
    page.macro("PP").text(SubcommandHelp.WITHOUT_SUBCOMMAND);
    page.macro("PP").text(SubcommandHelp.FLAG_SPELLING);
    page.macro("SH OPTIONS")
        .text("These options can come before or after any subcommand.")
        .entries(help.options());
    for (SubcommandGroup group : SubcommandGroup.values()) {
      page.macro("SH SUBCOMMANDS FOR " + group.title().toUpperCase(Locale.ROOT));
      group.in(tool).forEach(subcommand -> page.subcommand(SubcommandHelp.of(subcommand)));
    }
    page.macro("SH EXIT STATUS").entries(ExitCode.table());
    page.macro("SH ENVIRONMENT").entries(ENVIRONMENT);
    page.macro("SH EXAMPLES").entries(help.examples());
    return page.page.toString();
  }

  private void subcommand(SubcommandHelp subcommand) {
    macro("SS " + escaped(subcommand.synopsis())).text(subcommand.description());
    entries(subcommand.arguments()).entries(subcommand.options());
    subcommand.notes().forEach(note -> macro("PP").text(note));
    macro("PP").text(subcommand.examples().size() == 1 ? "Example:" : "Examples:");
    entries(subcommand.examples());
  }

  private ManPage entries(Map<String, String> entries) {
    entries.forEach((term, meaning) -> macro("TP").macro("B " + escaped(term)).text(meaning));
    return this;
  }

  private ManPage macro(String macro) {
    page.append('.').append(macro).append('\n');
    return this;
  }

  private ManPage text(String words) {
    page.append(escaped(words).replaceAll("`([^`]+)`", "\\\\fB$1\\\\fR")).append('\n');
    return this;
  }

  /** Escapes text so that it can be pasted into a shell and is never mistaken for a macro. */
  private static String escaped(String words) {
    String text =
        words.replace("\\", "\\e").replace("-", "\\-").replace("'", "\\(aq").replace("~", "\\(ti");
    return text.startsWith(".") ? "\\&" + text : text;
  }
}
