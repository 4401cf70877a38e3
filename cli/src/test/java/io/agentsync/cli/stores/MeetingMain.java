package io.agentsync.cli.stores;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * One member of a team. It takes a store and its name, runs each line of its input on a new thread,
 * and ends with its input. A request and its response start with the same ID:
 *
 * <pre>
 * a1.6 join MEETING         a1.6 OK                     registers, if the meeting asks for that
 * a1.7 call MEETING 60000   a1.7 COMPLETED a1.7 b2.4    brings the ID, and lists the payloads
 * a1.8 leave MEETING        a1.8 THREW and the exception
 * </pre>
 */
final class MeetingMain {

  /** Longer than a restart takes on a busy machine. */
  private static final Duration LOSS_GRACE = Duration.ofMinutes(1);

  private final Map<Meeting, Agent> agents = new ConcurrentHashMap<>();
  private final Map<Meeting, AgentSynchronizer> jobs = new ConcurrentHashMap<>();
  private final AgentSynchronizer sync;
  private final String member;

  private MeetingMain(AgentSynchronizer sync, String member) {
    this.sync = sync;
    this.member = member;
  }

  public static void main(String[] args) throws IOException {
    try (AgentSynchronizer sync = AgentSynchronizer.open(args[0])) {
      MeetingMain main = new MeetingMain(sync, args[1]);
      new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
          .lines()
          .forEach(line -> new Thread(() -> main.respond(line.split(" ", -1))).start());
    }
  }

  private void respond(String[] request) {
    String response = "OK";
    try {
      Meeting meeting = Meeting.parse(request[2]);
      switch (request[1]) {
        case "join" -> join(meeting);
        case "leave" -> leave(meeting);
        default -> {
          Duration timeout = Duration.ofMillis(Long.parseLong(request[3]));
          response = describe(call(meeting, request[0], timeout));
        }
      }
    } catch (SyncFailedException e) {
      response = describe(e.result());
    } catch (InterruptedException | RuntimeException e) {
      e.printStackTrace();
      response = "THREW " + e.toString().replace('\n', ' ');
    }
    System.out.println(request[0] + " " + response);
  }

  private void join(Meeting meeting) throws InterruptedException {
    while (meeting.registered() && !agents.containsKey(meeting)) {
      try {
        agents.put(
            meeting, scope(meeting).agent(meeting.agent(member)).with(meeting.agents()).join());
      } catch (AgentConflictException | StoreUnreachableException e) {
        // On a server, a killed process keeps its names until its session expires. On a busy
        // machine, the short session timeout may break a connection.
        Thread.sleep(200);
      }
    }
  }

  private void leave(Meeting meeting) {
    Agent agent = agents.remove(meeting);
    if (agent != null) {
      agent.close();
    }
    AgentSynchronizer job = jobs.remove(meeting);
    if (job != null) {
      job.close();
    }
  }

  private SyncResult call(Meeting meeting, String payload, Duration timeout)
      throws InterruptedException {
    join(meeting);
    if (meeting.registered()) {
      Agent.Arrival arrival = agents.get(meeting).at(meeting.id()).bring(payload).within(timeout);
      arrival = meeting.waitsForLost() ? arrival.waitForLost() : arrival.lossGrace(LOSS_GRACE);
      return switch (meeting.rule()) {
        case ALL -> arrival.meet();
        case QUORUM -> arrival.quorum(3).meet();
        case MINIMUM -> arrival.atLeast(2).meet();
      };
    }
    SyncOptions.Builder options = SyncOptions.builder().payload(payload).timeout(timeout);
    options = meeting.waitsForLost() ? options.waitForLost() : options.lossGrace(LOSS_GRACE);
    options =
        switch (meeting.rule()) {
          case ALL -> options;
          case QUORUM -> options.quorum(3);
          case MINIMUM -> options.atLeast(2);
        };
    return scope(meeting)
        .meet(meeting.id(), meeting.agent(member), meeting.agents(), options.build());
  }

  private AgentSynchronizer scope(Meeting meeting) {
    return meeting.inJob()
        ? jobs.computeIfAbsent(meeting, it -> sync.job(it.id()).synchronizer())
        : sync;
  }

  private static String describe(SyncResult result) {
    return result.outcome()
        + result.payloads().values().stream().map(it -> " " + it).collect(Collectors.joining());
  }
}
