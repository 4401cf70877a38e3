package io.agentsync.model;

/**
 * How serious a {@link Cause} or {@link Finding} is. Anything above {@link #INFO} makes a sync
 * point unhealthy.
 */
public enum Severity {
  /** Nothing appears to be wrong. */
  INFO,
  /** Something may be wrong and should be checked. */
  WARNING,
  /** A wait has failed, or is likely to fail unless someone intervenes. */
  ERROR
}
