package io.agentsync.benchmark;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.ListWorkflowsInput;
import dev.dbos.transact.workflow.Workflow;
import dev.dbos.transact.workflow.WorkflowHandle;
import dev.dbos.transact.workflow.WorkflowState;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs each job as a workflow with a child workflow for each worker. A child stores its result by
 * itself, so it needs no step. The lead returns only a count, which saves storing the results
 * again.
 */
final class DbosJobs extends JobService {

  /** DBOS calls workflows by reflection, so they have to be public. */
  public interface Workflows {
    int lead(boolean hold) throws Exception;

    String worker(String topic, boolean hold) throws Exception;
  }

  /** The workflows, which call each other through DBOS's proxy. */
  public final class FanOutWorkflows implements Workflows {
    @Override
    @Workflow(name = "lead")
    public int lead(boolean hold) throws Exception {
      List<WorkflowHandle<String, Exception>> workers = new ArrayList<>();
      for (String topic : TOPICS) {
        workers.add(dbos.startWorkflow(() -> workflows.worker(topic, hold)));
      }
      List<String> results = new ArrayList<>();
      for (WorkflowHandle<String, Exception> worker : workers) {
        results.add(worker.getResult());
      }
      return countRight(results);
    }

    @Override
    @Workflow(name = "worker")
    public String worker(String topic, boolean hold) throws InterruptedException {
      return work(hold);
    }
  }

  private final DBOS dbos;
  private final Workflows workflows;

  private DbosJobs(DBOS dbos) {
    this.dbos = dbos;
    this.workflows = dbos.registerProxy(Workflows.class, new FanOutWorkflows());
  }

  /** Runs {@code DbosJobs PORT}. DBOS creates its own database. */
  public static void main(String[] args) {
    DBOS dbos =
        new DBOS(
            DBOSConfig.defaults("benchmark")
                .withDatabaseUrl("jdbc:postgresql://127.0.0.1:%s/dbos".formatted(args[0]))
                .withDbUser("postgres")
                .withDbPassword("unused"));
    DbosJobs jobs = new DbosJobs(dbos);
    dbos.launch();
    jobs.serveAndExit();
  }

  @Override
  int runJob(boolean hold) throws Exception {
    return workflows.lead(hold);
  }

  @Override
  int countRunning() {
    return dbos.listWorkflows(
            new ListWorkflowsInput().withWorkflowName("lead").withStatus(WorkflowState.PENDING))
        .size();
  }
}
