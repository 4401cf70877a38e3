package io.agentsync;

import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import java.util.Map;
import java.util.Optional;

/** Finds the run: the given one, else {@code AGENT_SYNC_RUN}, else none. */
public final class RunName {

  /** The environment variable that names the run. */
  public static final String VARIABLE = "AGENT_SYNC_RUN";

  private RunName() {}

  /**
   * Returns the run.
   *
   * @param given the run that the caller named, if any
   * @param environment the environment variables
   * @throws InvalidRequestException if the name is invalid
   */
  public static Optional<String> find(Optional<String> given, Map<String, String> environment) {
    String name = given.isPresent() ? given.get() : environment.getOrDefault(VARIABLE, "");
    String what =
        given.isPresent() ? "run" : "run (from the environment variable " + VARIABLE + ")";
    return given.isEmpty() && name.isBlank()
        ? Optional.empty()
        : Optional.of(Names.require(what, name));
  }
}
