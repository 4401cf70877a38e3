package io.agentsync.cli.command;

import io.agentsync.RunName;
import io.agentsync.cli.render.JsonText;
import io.agentsync.cli.render.Report;
import io.agentsync.cli.render.TextStyle;
import io.agentsync.internal.machine.UserShell;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;
import java.util.StringJoiner;

/** Writes output in the requested format to stdout, a file or a pager. */
record AnswerWriter(Console console, GlobalOptions options) {

  void print(Report report) {
    List<String> lines =
        switch (options.format()) {
          case TABLE -> report.table(style());
          case PLAIN -> report.plain();
          case JSON -> List.of(JsonText.of(report.json()));
          case JSONL -> report.jsonLines().stream().map(JsonText::of).toList();
          case PROMETHEUS ->
              report.metrics(RunName.find(options.run, console.environment())).lines();
          case NAGIOS, HTML -> throw new IllegalStateException("not the form of a report");
        };
    write(lines);
  }

  /** Writes lines as they are. */
  void write(List<String> lines) {
    StringJoiner text = new StringJoiner("\n", "", "\n").setEmptyValue("");
    lines.forEach(text::add);
    write(text.toString(), options.forPeople() ? console.charset() : StandardCharsets.UTF_8);
  }

  /** Writes text as it is, for other programs. */
  void write(String text) {
    write(text, StandardCharsets.UTF_8);
  }

  private void write(String text, Charset charset) {
    if (options.outfile.isPresent()) {
      OutputFile.replace(
          console.directory().resolve(options.outfile.get()), text.getBytes(charset));
    } else if (!text.isEmpty() && !paged(text, charset)) {
      console.write(text, charset);
    }
  }

  private boolean paged(String text, Charset charset) {
    return options.forPeople()
        && console.outIsTerminal()
        && !options.noInput
        && !Pager.fits(text, console.environment())
        && Pager.show(text, charset, console.environment());
  }

  TextStyle style() {
    return new TextStyle(
        options.color.allows(
            console.outIsTerminal() && UserShell.ofPlatform().showsColors(console.environment()),
            console.environment()),
        console.unicode(),
        console.outIsTerminal() ? columns() : OptionalInt.empty());
  }

  private OptionalInt columns() {
    String columns = console.environment().getOrDefault("COLUMNS", "");
    return columns.matches("[1-9][0-9]{0,4}")
        ? OptionalInt.of(Integer.parseInt(columns))
        : OptionalInt.empty();
  }
}
