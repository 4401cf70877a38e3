package io.agentsync.spring;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.model.JobStatus;
import io.agentsync.model.JobStatus.Outcome;
import io.agentsync.model.Names;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Keeps requests in a table, and runs their jobs until each is DONE, CANCELED or FAILED. Only the
 * table says whether a request is finished, because a cleanup eventually deletes its job.
 *
 * <p>Create the {@link #TABLE}, and add {@code @EnableScheduling} to your application. Each replica
 * runs one job at a time on a thread of Spring's scheduler, so raise {@code
 * spring.task.scheduling.pool.size} if you have other scheduled methods.
 */
@Component
class ReportScheduler {

  static final String TABLE =
      """
      CREATE TABLE requests (
        id       VARCHAR(128) PRIMARY KEY,
        question TEXT NOT NULL,
        answer   TEXT,
        state    VARCHAR(10) DEFAULT 'OPEN' NOT NULL,
        attempts INT DEFAULT 0 NOT NULL,
        due      TIMESTAMP WITH TIME ZONE DEFAULT CURRENT_TIMESTAMP NOT NULL)
      """;

  /** Includes the runs that a crash or a deployment has cut short. */
  static final int MAX_ATTEMPTS = 5;

  private static final Logger LOG = LoggerFactory.getLogger(ReportScheduler.class);

  private record Request(String id, String question) {}

  private final AgentSynchronizer sync;
  private final DataSource database;
  private final ReportController reports;

  ReportScheduler(AgentSynchronizer sync, DataSource database, ReportController reports) {
    this.sync = sync;
    this.database = database;
    this.reports = reports;
  }

  /** Call this before you tell the client that its request is accepted. */
  void submit(String id, String question) throws SQLException {
    Names.require("job ID", id);
    update("INSERT INTO requests (id, question) VALUES (?, ?)", id, question);
  }

  @Scheduled(fixedDelay = 5_000)
  void runOpenRequests() throws SQLException, InterruptedException {
    for (Request request : openRequests()) {
      try (SyncJob job = sync.job(request.id())) {
        advance(job, request.question());
      } catch (SQLException | RuntimeException e) {
        LOG.warn("Report {} has not finished.", request.id(), e);
      }
    }
  }

  private void advance(SyncJob job, String question) throws SQLException, InterruptedException {
    // A job that has never begun has no status.
    Outcome outcome = job.status().map(JobStatus::outcome).orElse(null);
    if (outcome == Outcome.RUNNING || !claim(job.id())) {
      return;
    }
    if (outcome == Outcome.CANCELED) {
      update("UPDATE requests SET state = 'CANCELED' WHERE id = ?", job.id());
    } else if (giveUpIfExhausted(job.id())) {
      LOG.error("Report {} has not finished in {} attempts. Giving up.", job.id(), MAX_ATTEMPTS);
    } else {
      job.keepPartial().resume(lead -> attempt(job, question));
    }
  }

  /** Runs inside {@code resume}, so the job cannot complete unless the table has its answer. */
  private String attempt(SyncJob job, String question) throws SQLException, InterruptedException {
    update("UPDATE requests SET attempts = attempts + 1 WHERE id = ?", job.id());
    String answer = reports.write(job, question);
    update("UPDATE requests SET state = 'DONE', answer = ? WHERE id = ?", answer, job.id());
    return answer;
  }

  /** Succeeds for one replica a minute, and never once the request is finished. */
  private boolean claim(String id) throws SQLException {
    return update(
        """
        UPDATE requests SET due = CURRENT_TIMESTAMP + INTERVAL '1' MINUTE
        WHERE id = ? AND state = 'OPEN' AND due <= CURRENT_TIMESTAMP
        """,
        id);
  }

  private boolean giveUpIfExhausted(String id) throws SQLException {
    return update(
        "UPDATE requests SET state = 'FAILED' WHERE id = ? AND attempts >= ?", id, MAX_ATTEMPTS);
  }

  private List<Request> openRequests() throws SQLException {
    String sql = "SELECT id, question FROM requests WHERE state = 'OPEN' ORDER BY due, id";
    try (Connection connection = database.getConnection();
        PreparedStatement statement = connection.prepareStatement(sql);
        ResultSet rows = statement.executeQuery()) {
      List<Request> open = new ArrayList<>();
      while (rows.next()) {
        open.add(new Request(rows.getString("id"), rows.getString("question")));
      }
      return open;
    }
  }

  /** Returns whether a row has changed. */
  private boolean update(String sql, Object... values) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      boolean changed = statement.executeUpdate() > 0;
      if (!connection.getAutoCommit()) {
        connection.commit();
      }
      return changed;
    }
  }
}
