package io.agentsync.examples;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/**
 * An agent that hangs in a call to a model, so that you can see how its partners find out. It runs
 * until you stop it.
 *
 * <p>{@code HungReviewer [STORE]}
 */
public final class HungReviewer {

  private HungReviewer() {}

  /** Runs the agent {@code reviewer}, which never reaches the sync point {@code review}. */
  public static void main(String[] args) throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open(ExampleStore.of(args));
        Agent reviewer = sync.agent("reviewer").with("agent1", "agent2").join()) {
      reviewer.doing("asking the model", Duration.ofSeconds(5));
      askModel();
      reviewer.meet("review");
    }
  }

  /** Sends a request without a timeout to a server that never responds. */
  private static void askModel() throws IOException, InterruptedException {
    try (ServerSocket model = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      URI uri = URI.create("http://localhost:" + model.getLocalPort());
      HttpClient.newHttpClient().send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
    }
  }
}
