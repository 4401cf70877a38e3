package io.agentsync.cli.coding.mcp;

import io.agentsync.cli.text.JsonFields;
import io.agentsync.model.Names;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An agent's wait, represented as a task of the {@value #EXTENSION} extension. The task ID contains
 * everything that a server needs to know, so the task survives a server restart. It is not secret,
 * because only the client can reach its own server.
 *
 * @param waitSeconds the maximum wait, or 0 to wait until the generation ends
 */
record MeetTask(
    String syncId,
    long generation,
    String agent,
    Instant created,
    long waitSeconds,
    Optional<String> job) {

  static final String EXTENSION = "io.modelcontextprotocol/tasks";

  /** The methods of the extension. It has no {@code tasks/list} and no {@code tasks/result}. */
  static final Set<String> METHODS = Set.of("tasks/get", "tasks/update", "tasks/cancel");

  /** No name contains the separator. */
  private static final Pattern ID =
      Pattern.compile("([^#]+)#([1-9][0-9]{0,17})#([^#]+)#([0-9]{1,15})#([0-9]{1,9})(?:#([^#]+))?");

  /** Claude Code rejects longer task IDs. */
  private static final int LONGEST_ID = 128;

  private static final int POLL_MILLIS = 5_000;

  /**
   * The state of a task at one moment.
   *
   * @param field {@code result} for a completed task, otherwise {@code statusMessage}
   */
  record State(String status, Instant updated, String field, Object value) {

    static State working(String message, Instant now) {
      return new State("working", now, "statusMessage", message);
    }

    static State completed(ToolAnswer answer, Instant now) {
      return new State("completed", now, "result", answer.json());
    }

    static State cancelled(String message, Instant now) {
      return new State("cancelled", now, "statusMessage", message);
    }

    boolean isFinal() {
      return !status.equals("working");
    }
  }

  static Optional<MeetTask> parse(String id) {
    Matcher parts = ID.matcher(id);
    return parts.matches() && (parts.group(6) == null || Names.allowed(parts.group(6)))
        ? Optional.of(
            new MeetTask(
                parts.group(1),
                Long.parseLong(parts.group(2)),
                parts.group(3),
                Instant.ofEpochMilli(Long.parseLong(parts.group(4))),
                Long.parseLong(parts.group(5)),
                Optional.ofNullable(parts.group(6))))
        : Optional.empty();
  }

  boolean hasValidId() {
    return id().length() <= LONGEST_ID && parse(id()).isPresent();
  }

  /** Returns whether the agent's maximum wait has passed. */
  boolean hasWaited(Instant now) {
    return waitSeconds > 0 && created.plusSeconds(waitSeconds).isBefore(now);
  }

  /** Returns the state of the task, as clients get it. */
  JsonFields json(State state) {
    return new JsonFields()
        .put("taskId", id())
        .put("status", state.status())
        .put("createdAt", Instant.ofEpochMilli(created.toEpochMilli()).toString())
        .put("lastUpdatedAt", state.updated().toString())
        .put("ttlMs", Optional.empty())
        .put("pollIntervalMs", POLL_MILLIS)
        .put(state.field(), state.value());
  }

  private String id() {
    return "%s#%d#%s#%d#%d%s"
        .formatted(
            syncId,
            generation,
            agent,
            created.toEpochMilli(),
            waitSeconds,
            job.map("#"::concat).orElse(""));
  }
}
