package io.agentsync.cli.text;

import io.agentsync.model.Severity;

/** The meaning of a piece of text, shown as its color. The words alone say the same. */
public enum Tone {
  PLAIN(""),
  STRONG("1"),
  MUTED("2"),
  GOOD("32"),
  WAITING("33"),
  BAD("31");

  private final String code;

  Tone(String code) {
    this.code = code;
  }

  /** Returns the color of a severity. */
  public static Tone of(Severity severity) {
    return switch (severity) {
      case ERROR -> BAD;
      case WARNING -> WAITING;
      case INFO -> PLAIN;
    };
  }

  String paint(String text) {
    return code.isEmpty() || text.isEmpty() ? text : "\u001b[" + code + "m" + text + "\u001b[0m";
  }
}
