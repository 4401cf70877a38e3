package io.agentsync.spring;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ReportController {

  record Plan(List<String> topics) {}

  record Finding(String topic, String text) {}

  /** Your own bean, which does the slow work. */
  interface Analyst {
    Plan plan(String question) throws Exception;

    Finding research(String topic) throws Exception;

    String summarize(List<Finding> findings) throws Exception;
  }

  private static final Logger LOG = LoggerFactory.getLogger(ReportController.class);
  private static final Duration CALL = Duration.ofSeconds(30);

  private final AgentSynchronizer sync;
  private final Analyst analyst;

  ReportController(AgentSynchronizer sync, Analyst analyst) {
    this.sync = sync;
    this.analyst = analyst;
  }

  @PostMapping("/reports")
  ResponseEntity<String> report(
      @RequestHeader("Idempotency-Key") String id, @RequestBody String question)
      throws InterruptedException {
    if (!Names.allowed(id)) {
      return ResponseEntity.badRequest().body("The key must be " + Names.RULE);
    }
    try (SyncJob job = sync.job(id)) {
      try {
        return ResponseEntity.ok(job.keepPartial().resume(lead -> write(job, question)));
      } catch (GatherFailedException | InvalidRequestException e) {
        if (job.isCanceled()) {
          return ResponseEntity.status(409).body("The report was canceled. Use a new key.");
        }
        LOG.warn("Report {} has failed: {}", id, e.getMessage());
        return ResponseEntity.status(502).body("The report has failed. Retry with the same key.");
      }
    }
  }

  String write(SyncJob job, String question) throws InterruptedException {
    Plan plan = job.step("plan", question, Plan.class, CALL, (me, q) -> analyst.plan(q));
    Gathered<Finding> found =
        job.fanOut("findings", plan.topics(), Finding.class, (me, topic) -> analyst.research(topic))
            .atATime(10)
            .eachWithin(CALL)
            .within(Duration.ofMinutes(5))
            .await();
    List<Finding> findings = found.list();
    return job.step("summary", findings, String.class, CALL, (me, all) -> analyst.summarize(all));
  }
}
