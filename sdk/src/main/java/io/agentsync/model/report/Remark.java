package io.agentsync.model.report;

import io.agentsync.model.Finding;
import io.agentsync.model.Names;
import io.agentsync.model.Severity;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.util.Set;

/** A {@link Finding} whose sentences keep their parts. */
public record Remark(
    String code, Severity severity, Text message, Text evidence, Text remedy, Set<String> agents) {

  public Remark {
    agents = Names.sorted(agents);
  }

  public Remark(
      String code,
      Severity severity,
      CharSequence message,
      CharSequence evidence,
      CharSequence remedy,
      Set<String> agents) {
    this(code, severity, Text.of(message), Text.of(evidence), Text.of(remedy), agents);
  }

  Remark in(Scope scope) {
    return new Remark(
        code, severity, message.in(scope), evidence.in(scope), remedy.in(scope), agents);
  }

  public Finding toFinding() {
    return new Finding(
        code, severity, message.toString(), evidence.toString(), remedy.toString(), agents);
  }
}
