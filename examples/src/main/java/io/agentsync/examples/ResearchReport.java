package io.agentsync.examples;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.model.Gathered;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * A job that can always be run again: it plans topics for a question, researches them in parallel
 * and summarizes the findings. Whatever goes wrong, fix it and run the program again with the same
 * job ID. It repeats only the work that is missing or whose input has changed.
 *
 * <p>The commands {@code plan}, {@code research} and {@code summarize} stand in for a model, and
 * have to be on the {@code PATH}. {@code scripts/example} takes them from {@code examples/model},
 * unless you have commands of the same names. {@code PLAN_SECONDS}, {@code RESEARCH_SECONDS} and
 * {@code SUMMARY_SECONDS} set the timeouts, and {@code AGENT_SYNC_STORE} sets the store.
 *
 * <p>{@code ResearchReport JOB QUESTION}
 */
public final class ResearchReport {

  private static final Duration PLAN_TIMEOUT = seconds("PLAN_SECONDS", "120");
  private static final Duration RESEARCH_TIMEOUT = seconds("RESEARCH_SECONDS", "600");
  private static final Duration SUMMARY_TIMEOUT = seconds("SUMMARY_SECONDS", "120");

  private ResearchReport() {}

  record Plan(List<String> topics) {}

  /** Everything that the summary depends on, so that a change in either part repeats it. */
  record Notes(String question, List<String> findings) {}

  /** Prints the summary. */
  public static void main(String[] args) throws InterruptedException {
    if (args.length != 2) {
      System.err.println("Usage: ResearchReport JOB QUESTION");
      System.exit(2);
    }
    try (AgentSynchronizer sync = AgentSynchronizer.open();
        SyncJob job = sync.job(args[0])) {
      String summary = job.resume(lead -> report(job, args[1]));
      System.out.print(summary);
    }
  }

  private static String report(SyncJob job, String question) throws InterruptedException {
    Plan plan = job.step("plan", question, Plan.class, PLAN_TIMEOUT, (me, it) -> plan(it));

    Gathered<String> found =
        job.fanOut("findings", plan.topics(), String.class, (me, topic) -> research(topic))
            .atLeast(2)
            .atATime(4)
            .eachWithin(RESEARCH_TIMEOUT)
            .await();

    Notes notes = new Notes(question, found.list());
    return job.step("summary", notes, String.class, SUMMARY_TIMEOUT, (me, it) -> summarize(it));
  }

  private static Plan plan(String question) throws Exception {
    return new Plan(ask("", "plan", question).lines().toList());
  }

  private static String research(String topic) throws Exception {
    return ask("", "research", topic);
  }

  private static String summarize(Notes notes) throws Exception {
    return ask(String.join("", notes.findings()), "summarize", notes.question());
  }

  /** Runs a command and returns its output. An interrupt, as at the deadline, kills the command. */
  private static String ask(String input, String... command)
      throws IOException, InterruptedException, ExecutionException {
    Process model = new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
    try {
      // Reading from a pipe cannot be interrupted, so another thread does it.
      FutureTask<byte[]> output = new FutureTask<>(model.getInputStream()::readAllBytes);
      new Thread(output).start();
      try (OutputStream pipe = model.getOutputStream()) {
        pipe.write(input.getBytes(UTF_8));
      }
      if (model.waitFor() != 0) {
        throw new IOException(command[0] + " exited with " + model.exitValue());
      }
      return new String(output.get(), UTF_8);
    } finally {
      List<ProcessHandle> descendants = model.descendants().toList();
      model.destroyForcibly();
      descendants.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private static Duration seconds(String variable, String byDefault) {
    return Duration.ofSeconds(Long.parseLong(System.getenv().getOrDefault(variable, byDefault)));
  }
}
