package io.agentsync.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Phases;
import io.agentsync.cli.testing.CountingEngine;
import io.agentsync.cli.testing.PhaseJournal;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.Durability;
import io.agentsync.model.SyncResult;
import io.agentsync.testing.AgentThreads;
import io.agentsync.testing.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Plays a random team with guests, one arrival at a time, and so knows who its members must be. In
 * each phase, it checks the members and the result. While the last member is late, the diagnosis
 * may blame no other agent, and the health check may raise no alarm.
 */
final class RandomTeam implements AutoCloseable {

  private static final List<String> PHASES = List.of("collect", "process", "publish");
  private static final int ROUNDS = 4;

  /** What happens to a guest in a phase. */
  private enum Event {
    LEAVES_WHILE_WORKING,
    LEAVES_WHILE_WAITING,
    FINISHES,
    RESTARTS,
    IS_EXCUSED,
    IS_FORCED_OUT,
    NOTHING
  }

  private final Path store;
  private final Random random;
  private final String[] phases;
  private final Set<String> named;
  private final PhaseJournal last;
  private final AgentSynchronizer operator;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(AgentThreads.of("team").factory());
  private final Map<String, Client> clients = new TreeMap<>();
  private final Set<String> guests = new TreeSet<>();
  private final Set<String> applicants = new TreeSet<>();
  private final Set<String> recorded = new TreeSet<>();
  private final List<String> log = new ArrayList<>();
  private Set<String> due = Set.of();

  private record Client(AgentSynchronizer sync, Agent agent, Future<Phases> joined) {
    Phases phases() throws Exception {
      return joined.get(1, TimeUnit.MINUTES);
    }
  }

  RandomTeam(Path store, Random random) {
    this.store = store;
    this.random = random;
    this.phases = PHASES.subList(0, 1 + random.nextInt(PHASES.size())).toArray(String[]::new);
    this.named = new TreeSet<>(List.of("ann", "bob").subList(0, 1 + random.nextInt(2)));
    this.last = new PhaseJournal(store, phases[phases.length - 1]);
    this.operator = AgentSynchronizer.open(store);
  }

  void play() throws Exception {
    for (String member : named) {
      var _ = start(member).phases();
    }
    for (int step = 0; step < ROUNDS * phases.length; step++) {
      playPhase(phases[step % phases.length], 1 + step / phases.length);
    }
  }

  private void playPhase(String phase, int round) throws Exception {
    Set<String> members = new TreeSet<>(named);
    members.addAll(guests);
    log.add("%s in round %d has the members %s".formatted(phase, round, members));
    disturb();
    String guest = guests.isEmpty() ? "" : anyOf(guests);
    Event event = guest.isEmpty() ? Event.NOTHING : anyOf(List.of(Event.values()));
    log.add("  " + guest + " " + event);
    if (event == Event.RESTARTS) {
      restart(guest);
    }
    for (String member : members) {
      assertThat(phasesOf(member)).hasToString(phase + " in round " + round);
      assertThat(phasesOf(member).members()).as("the members for " + member).isEqualTo(members);
    }

    boolean isAbsent =
        Set.of(Event.FINISHES, Event.IS_EXCUSED, Event.IS_FORCED_OUT).contains(event);
    List<String> order = new ArrayList<>(members);
    order.removeIf(it -> it.equals(guest) && isAbsent);
    Collections.shuffle(order, random);
    if (event == Event.LEAVES_WHILE_WAITING && order.indexOf(guest) == order.size() - 1) {
      Collections.reverse(order);
    }
    for (SyncResult result : pass(phase, order, guest, event)) {
      assertThat(result.required()).isEqualTo(members);
      assertThat(result.arrived()).containsExactlyInAnyOrderElementsOf(order);
      assertThat(event == Event.IS_FORCED_OUT ? result.missing() : result.excused())
          .isEqualTo(isAbsent ? Set.of(guest) : Set.of());
    }

    if (event != Event.NOTHING && event != Event.RESTARTS) {
      guests.remove(guest);
      stop(guest);
    }
    if (phase.equals(last.phase())) {
      noteAdmissions();
    }
    awaitApplications();
  }

  /** An application may come too late for one round, but not for two. */
  private void noteAdmissions() throws Exception {
    Set<String> admitted = new TreeSet<>(applicants);
    admitted.retainAll(phasesOf("ann").members());
    assertThat(admitted).as("the admitted applicants").containsAll(due);
    applicants.removeAll(admitted);
    recorded.removeAll(admitted);
    due = Set.copyOf(recorded);
    guests.addAll(admitted);
    for (String newcomer : admitted) {
      var _ = phasesOf(newcomer);
    }
  }

  private void disturb() throws Exception {
    if (random.nextInt(5) == 0) {
      log.add("  a cleanup runs");
      run("cleanup", "--older-than=0s", "--stale-agents=0s", "--history-older-than=0s");
    }
    if (random.nextInt(5) == 0) {
      restart(anyOf(named));
    }
    for (String name : List.of("carol", "dave", "erin", "frank")) {
      if (random.nextInt(phases.length + 1) == 0 && !clients.containsKey(name)) {
        log.add("  " + name + " applies");
        applicants.add(name);
        start(name);
      }
    }
    awaitApplications();
  }

  /** An application needs a generation in the journal of the last phase. */
  private void awaitApplications() {
    if (last.hasGeneration()) {
      Eventually.until(() -> last.applicants().containsAll(applicants));
      recorded.addAll(applicants);
    }
  }

  private List<SyncResult> pass(String phase, List<String> order, String guest, Event event)
      throws Exception {
    if (event == Event.LEAVES_WHILE_WORKING) {
      phasesOf(guest).leave();
    } else if (event == Event.FINISHES) {
      stop(guest);
    }
    boolean isRepaired = event == Event.IS_EXCUSED || event == Event.IS_FORCED_OUT;
    String late = isRepaired ? guest : order.get(order.size() - 1);
    List<Future<SyncResult>> calls = new ArrayList<>();
    for (String member : order) {
      if (!member.equals(late)) {
        calls.add(arrive(member));
        Eventually.until(() -> new PhaseJournal(store, phase).arrived().contains(member));
        awaitApplications();
      }
    }
    if (event == Event.LEAVES_WHILE_WAITING) {
      phasesOf(guest).leave();
    }
    if (!calls.isEmpty()) {
      checkClaims(phase, late);
    }
    switch (event) {
      case IS_EXCUSED -> operator.excuseAgent(phase, guest, null);
      case IS_FORCED_OUT -> operator.forceCompleteSync(phase);
      default -> calls.add(arrive(late));
    }
    List<SyncResult> results = new ArrayList<>();
    for (Future<SyncResult> call : calls) {
      results.add(call.get(1, TimeUnit.MINUTES));
    }
    return results;
  }

  private void checkClaims(String phase, String late) {
    Eventually.until(() -> operator.getSyncStatus(phase).missing().equals(Set.of(late)));
    assertThat(operator.causes()).allSatisfy(it -> assertThat(it.agents()).isSubsetOf(late));
    run("stats", "--check");
  }

  private void run(String... command) {
    Tool.Ran ran = Tool.on(store).run(command);
    assertThat(ran.code()).as("%s printed:%n%s%s", command[0], ran.out(), ran.err()).isZero();
  }

  private Future<SyncResult> arrive(String member) throws Exception {
    log.add("  " + member + " arrives");
    Phases own = phasesOf(member);
    return threads.submit(() -> own.advance());
  }

  private Phases phasesOf(String member) throws Exception {
    return Objects.requireNonNull(clients.get(member)).phases();
  }

  private void restart(String member) throws Exception {
    log.add("  " + member + " restarts");
    stop(member);
    var _ = start(member).phases();
  }

  private Client start(String name) {
    AgentSynchronizer sync =
        AgentSynchronizer.builder()
            .store(CountingEngine.location(store))
            .durability(Durability.PROCESS)
            .timeout(Duration.ofHours(1))
            .build();
    Agent agent = sync.agent(name).join();
    Future<Phases> joined =
        threads.submit(() ->
            named.contains(name)
                ? agent.joinPhases(named, phases)
                : agent.joinPhasesAsGuest(phases));
    Client client = new Client(sync, agent, joined);
    clients.put(name, client);
    return client;
  }

  private void stop(String name) {
    Client client = clients.remove(name);
    if (client != null) {
      client.agent().close();
      client.sync().close();
    }
  }

  private <T> T anyOf(Collection<T> items) {
    return List.copyOf(items).get(random.nextInt(items.size()));
  }

  String log() {
    return String.join("\n", log);
  }

  @Override
  public void close() throws InterruptedException {
    threads.shutdownNow();
    threads.awaitTermination(1, TimeUnit.MINUTES);
    List.copyOf(clients.keySet()).forEach(this::stop);
    operator.close();
  }
}
