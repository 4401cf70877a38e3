package io.agentsync.model.report;

/** Why a command that has exited with 0 has no result. */
public enum UnusableOutput {
  TOO_LARGE,
  NOT_TEXT,
  INPUT_EDITED
}
