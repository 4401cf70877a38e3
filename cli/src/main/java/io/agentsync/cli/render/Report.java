package io.agentsync.cli.render;

import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.Pieces;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.text.Scope;
import java.util.List;

/** The result of a subcommand, in each of its output formats. */
public interface Report {

  /** Returns lines for people. */
  List<String> table(TextStyle style);

  /** Returns one line per record, with tabs between the fields and no header. */
  List<String> plain();

  /** Returns the text of {@link #table}. A report that may be too large to hold overrides this. */
  default Pieces tableText(TextStyle style) {
    return Pieces.ofLines(table(style));
  }

  /** Does the same for {@link #plain}. */
  default Pieces plainText() {
    return Pieces.ofLines(plain());
  }

  /** Returns one object for programs. */
  JsonFields json();

  /** Returns one object per item; a single one unless the report is a list. */
  default List<JsonFields> jsonLines() {
    return List.of(json());
  }

  /**
   * Returns metrics for Prometheus, if the report has any.
   *
   * @param scope the run or job that the report covers, if any
   */
  default Metrics metrics(Scope scope) {
    throw new UnsupportedOperationException("no metrics");
  }
}
