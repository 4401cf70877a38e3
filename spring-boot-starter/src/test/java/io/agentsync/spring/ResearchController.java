package io.agentsync.spring;

import io.agentsync.AgentSynchronizer;
import io.agentsync.FanOut;
import io.agentsync.SyncJob;
import io.agentsync.model.Gathered;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** Streams a fan-out's results as server-sent events, and cancels it if the client leaves. */
@RestController
class ResearchController {

  record Finding(String topic, String summary) {}

  /** Your own bean, which does the slow work. */
  interface Researcher {
    Finding research(String topic) throws Exception;
  }

  private final AgentSynchronizer sync;
  private final Researcher researcher;

  ResearchController(AgentSynchronizer sync, Researcher researcher) {
    this.sync = sync;
    this.researcher = researcher;
  }

  @GetMapping("/research")
  SseEmitter research(
      @RequestParam("topic") List<String> topics, @RequestParam("retry") Optional<String> retry) {
    SseEmitter events = new SseEmitter(0L); // No timeout here, because the fan-out has one.
    new Thread(() -> respond(topics, retry, events)).start();
    return events;
  }

  private void respond(List<String> topics, Optional<String> retry, SseEmitter events) {
    try (SyncJob job = retry.map(sync::job).orElseGet(sync::job)) {
      try {
        String outcome =
            job.isCanceled() ? "CANCELED" : job.resume(lead -> stream(job, topics, events));
        send(events, "done", outcome);
        events.complete();
      } catch (UncheckedIOException disconnected) {
        job.cancel("the client disconnected");
      }
    } catch (InterruptedException | RuntimeException e) {
      events.completeWithError(e);
    }
  }

  private String stream(SyncJob job, List<String> topics, SseEmitter events)
      throws InterruptedException {
    FanOut<String, Finding> research =
        job.fanOut("findings", topics, Finding.class, (me, topic) -> researcher.research(topic))
            .within(Duration.ofMinutes(10))
            .onResult((topic, finding) -> send(events, "finding", finding));

    Optional<Gathered<Finding>> found = Optional.empty();
    while (found.isEmpty()) {
      send(events, "working", job.id()); // Only a write reveals that the client has gone.
      found = research.poll(Duration.ofSeconds(1));
    }
    if (found.get().canceled()) {
      return "CANCELED";
    }
    for (int i = 0; i < topics.size(); i++) {
      String topic = topics.get(i);
      found
          .get()
          .failure(i)
          .ifPresent(why -> send(events, "failure", Map.of(topic, why.message())));
    }
    return found.get().result().outcome().name();
  }

  private static void send(SseEmitter events, String name, Object data) {
    try {
      events.send(SseEmitter.event().name(name).data(data));
    } catch (IOException | IllegalStateException closed) {
      throw new UncheckedIOException(new IOException(closed));
    }
  }
}
