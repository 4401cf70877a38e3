package io.agentsync.internal.diagnosis.reason;

import io.agentsync.internal.syncpoint.Caller;

/** How an agent is written, so that advice can leave out what does not apply to it. */
public enum Style {
  UNKNOWN,
  JAVA,
  SCRIPT;

  public static Style of(Caller caller) {
    return caller.isThreadOrStage() ? JAVA : caller.equals(Caller.SCRIPT) ? SCRIPT : UNKNOWN;
  }

  /** Returns the style that two agents have in common. */
  public Style and(Style other) {
    return this == other ? this : UNKNOWN;
  }

  /** Returns the words for this style, or for both if it is unknown. */
  public String choose(String java, String script) {
    return this == JAVA ? java : this == SCRIPT ? script : java + " in Java, or " + script;
  }
}
