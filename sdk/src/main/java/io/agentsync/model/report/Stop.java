package io.agentsync.model.report;

/** Why a running worker is no longer needed (JOB-6). */
public enum Stop {
  CANCELED,
  GATHER_ENDED
}
