package io.agentsync.cli.invocation;

import io.agentsync.cli.render.Report;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.JsonText;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.internal.machine.UserShell;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Writes output in the requested format to stdout, a file or a pager. */
record AnswerWriter(Console console, GlobalOptions options) {

  /** Output up to this length takes one write, so that concurrent commands do not mix theirs. */
  private static final int CHUNK = 256 * 1024;

  /** Text that is produced in pieces, so that all of it need not be in memory at once. */
  private interface Text {
    void writeTo(Consumer<String> out);
  }

  void print(Report report) {
    switch (options.format()) {
      case TABLE -> write(report.table(style()));
      case PLAIN -> write(report.plain());
      case JSON -> writeJson(List.of(report.json()));
      case JSONL -> writeJson(report.jsonLines());
      case PROMETHEUS -> write(report.metrics(options.scope(console)).lines());
      case NAGIOS, HTML -> throw new IllegalStateException("not the form of a report");
    }
  }

  void writeJson(List<JsonFields> lines) {
    write(out -> lines.forEach(line -> JsonText.writeLine(line, out)), StandardCharsets.UTF_8);
  }

  /** Writes lines as they are. */
  void write(List<String> lines) {
    write(
        out -> lines.forEach(line -> out.accept(line + "\n")),
        options.forPeople() ? console.charset() : StandardCharsets.UTF_8);
  }

  /** Writes text as it is, for other programs. */
  void write(String text) {
    write(out -> out.accept(text), StandardCharsets.UTF_8);
  }

  private void write(Text text, Charset charset) {
    if (options.outfile.isPresent()) {
      List<byte[]> content = new ArrayList<>();
      inChunks(text, chunk -> content.add(chunk.getBytes(charset)));
      OutputFile.replace(console.directory().resolve(options.outfile.get()), content);
    } else if (!paged(text, charset)) {
      inChunks(text, chunk -> console.write(chunk, charset));
    }
  }

  private static void inChunks(Text text, Consumer<String> out) {
    StringBuilder chunk = new StringBuilder();
    text.writeTo(
        piece -> {
          if (chunk.append(piece).length() > CHUNK) {
            out.accept(chunk.toString());
            chunk.setLength(0);
          }
        });
    if (!chunk.isEmpty()) {
      out.accept(chunk.toString());
    }
  }

  private boolean paged(Text text, Charset charset) {
    if (!options.forPeople() || !console.outIsTerminal() || options.noInput) {
      return false;
    }
    StringBuilder pieces = new StringBuilder();
    text.writeTo(pieces::append);
    String all = pieces.toString();
    return !all.isEmpty()
        && !Pager.fits(all, console.environment())
        && Pager.show(all, charset, console.environment());
  }

  TextStyle style() {
    return new TextStyle(
        options.color.allows(
            console.outIsTerminal() && UserShell.ofPlatform().showsColors(console.environment()),
            console.environment()),
        console.unicode(),
        console.outIsTerminal() ? columns() : OptionalInt.empty(),
        options.storeOption(console, List.of()));
  }

  private OptionalInt columns() {
    String columns = console.environment().getOrDefault("COLUMNS", "");
    return columns.matches("[1-9][0-9]{0,4}")
        ? OptionalInt.of(Integer.parseInt(columns))
        : OptionalInt.empty();
  }
}
