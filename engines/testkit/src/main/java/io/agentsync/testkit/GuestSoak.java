package io.agentsync.testkit;

import static io.agentsync.testkit.GuestHostMain.NAMED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.AgentInfo;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.BooleanSupplier;

/**
 * The supervisor of the {@link GuestHostMain} processes: one for each named member, one whose
 * guests are only killed with the whole team, and one whose guests are killed in every way.
 */
final class GuestSoak implements AutoCloseable {

  private static final String STEADY = "steady";
  private static final String VICTIM = "victim";
  private static final Duration MAX_WAIT = Duration.ofSeconds(90);

  /** A cleanup would otherwise end the grace of a guest, or remove one that is reconnecting. */
  private static final Duration KEEP_AGENTS = Duration.ofMinutes(1);

  private interface Disturbance {
    void apply() throws Exception;
  }

  private final SoakContract engine;
  private final SoakCleanups cleanups;
  private final Random random;
  private final Path logs;
  private final Path file;
  private final InputStream appended;
  private final GuestLedger ledger = new GuestLedger(NAMED);
  private final Map<String, Process> hosts = new HashMap<>();

  /** The members that have been started, and have not been told to leave, by their host. */
  private final Map<String, List<String>> hosted = new HashMap<>();

  private final List<String> freeNames = new ArrayList<>();
  private String unfinishedLine = "";
  private int names;
  private int mostGuestsAtOnce;

  GuestSoak(SoakContract engine, SoakCleanups cleanups, Path logs, long seed) throws IOException {
    this.engine = engine;
    this.cleanups = cleanups;
    this.random = new Random(seed);
    this.logs = logs;
    this.file = Files.createFile(logs.resolve("ledger"));
    this.appended = Files.newInputStream(file);
  }

  /**
   * Applies each disturbance once, or until this many guests have joined and departed. Only such a
   * long test has the time to wait for the end of a grace, and to stop the server.
   */
  String run(int guests) throws Exception {
    mostGuestsAtOnce = guests > 0 ? 48 : 16;
    cleanups.removeAgentsAfter(KEEP_AGENTS);
    addGuests(STEADY);
    awaitApplications();
    for (String member : NAMED) {
      start(member, member);
    }
    awaitAllWorking();
    assertThat(ledger.firstMembers()).containsAll(membersOf(STEADY));
    List<Disturbance> all = new ArrayList<>();
    all.add(() -> restart(List.of(VICTIM)));
    all.add(() -> restart(List.of(anyNamedMember())));
    all.add(() -> killForGood(Duration.ZERO));
    all.add(this::killApplicants);
    if (guests > 0) {
      all.add(() -> killForGood(KEEP_AGENTS));
      all.add(this::hang);
      all.add(this::freeze);
      all.add(() -> restart(List.copyOf(hosts.keySet())));
      all.add(() -> engine.stopServerFor(SoakTeam.TIMEOUT.multipliedBy(3)));
    }
    do {
      Collections.shuffle(all, random);
      for (Disturbance disturbance : all) {
        amidChanges(disturbance);
      }
    } while (ledger.turnover() < guests);
    dismiss(STEADY);
    dismiss(VICTIM);
    awaitOnlyHostedMembers();
    cleanups.removeAgentsAfter(Duration.ZERO);
    return ledger.counts();
  }

  /** Some guests are applying, some are working and some are leaving when the disturbance comes. */
  private void amidChanges(Disturbance disturbance) throws Exception {
    dismiss(VICTIM);
    addGuests(VICTIM);
    awaitAllWorking();
    List<String> departed = dismiss(STEADY);
    addGuests(STEADY);
    addGuests(VICTIM);
    Thread.sleep(random.nextInt(200));
    disturbance.apply();
    awaitAllWorking();
    awaitOnlyHostedMembers();
    freeNames.addAll(departed);
  }

  private void restart(List<String> some) throws Exception {
    Map<String, List<String>> killed = new HashMap<>();
    for (String host : some) {
      killed.put(host, kill(host));
    }
    Thread.sleep(random.nextInt(700));
    for (Map.Entry<String, List<String>> host : killed.entrySet()) {
      for (String member : host.getValue()) {
        start(host.getKey(), member);
      }
    }
  }

  private void killForGood(Duration untilRemoved) throws Exception {
    List<String> killed = kill(VICTIM);
    cleanups.removeAgentsAfter(untilRemoved);
    awaitOnlyHostedMembers();
    cleanups.removeAgentsAfter(KEEP_AGENTS);
    freeNames.addAll(killed);
  }

  private void awaitApplications() throws IOException, InterruptedException {
    try (AgentSynchronizer sync = AgentSynchronizer.open(engine.location())) {
      await(
          "the first guests apply",
          () ->
              membersOf(STEADY).stream()
                  .allMatch(it ->
                      sync.registry().getAgent(it).flatMap(AgentInfo::lastAction).isPresent()));
    }
  }

  /** The team drops the guest, which is interrupted, and applies again. */
  private void hang() throws IOException, InterruptedException {
    String guest = membersOf(VICTIM).getFirst();
    long pid = processOf(VICTIM).pid();
    send(VICTIM, "hang " + guest);
    await(guest + " is dropped", () -> !ledger.members().contains(guest));
    await(
        guest + " is back", () -> ledger.members().contains(guest) && ledger.isWorking(guest, pid));
  }

  private void freeze() throws IOException, InterruptedException {
    long pid = processOf(VICTIM).pid();
    Files.writeString(file, pid + " - frozen\n", StandardOpenOption.APPEND);
    signal("STOP", pid);
    try {
      await(
          "the frozen guests are dropped",
          () -> Collections.disjoint(ledger.members(), membersOf(VICTIM)));
    } finally {
      signal("CONT", pid);
    }
    await("the frozen guests are back", () -> ledger.members().containsAll(membersOf(VICTIM)));
  }

  private static void signal(String name, long pid) throws IOException, InterruptedException {
    assertThat(
            new ProcessBuilder("sh", "-c", "kill -s %s %d".formatted(name, pid)).start().waitFor())
        .isZero();
  }

  /** Nobody is admitted while a named member is down. */
  private void killApplicants() throws Exception {
    String member = anyNamedMember();
    kill(member);
    addGuests(VICTIM);
    long pid = processOf(VICTIM).pid();
    await(
        "the guests apply",
        () -> membersOf(VICTIM).stream().allMatch(it -> ledger.hasJoined(it, pid)));
    Thread.sleep(random.nextInt(500));
    start(member, member);
    killForGood(Duration.ZERO);
  }

  private String anyNamedMember() {
    return NAMED.stream().sorted().toList().get(random.nextInt(NAMED.size()));
  }

  /** Every fourth guest has the name of an earlier one. */
  private void addGuests(String host) throws IOException {
    for (int i = random.nextInt(mostGuestsAtOnce); i >= 0; i--) {
      boolean reuses = !freeNames.isEmpty() && random.nextInt(4) == 0;
      start(host, reuses ? freeNames.removeLast() : "g" + ++names);
    }
  }

  private List<String> dismiss(String host) throws IOException {
    List<String> guests = List.copyOf(membersOf(host));
    membersOf(host).clear();
    for (String guest : guests) {
      send(host, "leave " + guest);
    }
    return guests;
  }

  private void start(String host, String member) throws IOException {
    if (!hosts.containsKey(host)) {
      hosts.put(
          host,
          SoakTeam.process(
                  GuestHostMain.class,
                  List.of(engine.location()),
                  file,
                  logs.resolve(host + ".log"))
              .start());
    }
    membersOf(host).add(member);
    send(host, "start " + member);
  }

  private void send(String host, String command) throws IOException {
    processOf(host).getOutputStream().write((command + "\n").getBytes(UTF_8));
    processOf(host).getOutputStream().flush();
  }

  private List<String> kill(String host) throws IOException, InterruptedException {
    Process process = processOf(host);
    SoakTeam.requireAlive(host, process);
    Files.writeString(file, process.pid() + " - killed\n", StandardOpenOption.APPEND);
    process.destroyForcibly().waitFor();
    hosts.remove(host);
    return Objects.requireNonNull(hosted.remove(host));
  }

  private void awaitAllWorking() throws IOException, InterruptedException {
    for (String host : hosts.keySet()) {
      for (String member : membersOf(host)) {
        await(member + " is working", () -> ledger.isWorking(member, processOf(host).pid()));
      }
    }
  }

  /** Waits for two more rounds too, in which a killed applicant may still be admitted. */
  private void awaitOnlyHostedMembers() throws IOException, InterruptedException {
    List<String> all = hosted.values().stream().flatMap(List::stream).toList();
    long goal = ledger.step() + 2L * SoakLedger.PHASES.size();
    await(
        "the team has no members but " + all,
        () -> ledger.step() > goal && all.containsAll(ledger.members()));
  }

  private void await(String what, BooleanSupplier condition)
      throws IOException, InterruptedException {
    long end = System.nanoTime() + MAX_WAIT.toNanos();
    for (read(); !condition.getAsBoolean(); read()) {
      hosts.forEach(SoakTeam::requireAlive);
      assertThat(System.nanoTime() - end)
          .withFailMessage(
              "The team needs an operator at step %d. The test timed out waiting until %s",
              ledger.step(), what)
          .isNegative();
      Thread.sleep(20);
    }
  }

  private void read() throws IOException {
    String text = unfinishedLine + new String(appended.readAllBytes(), UTF_8);
    int end = text.lastIndexOf('\n') + 1;
    text.substring(0, end).lines().forEach(ledger::add);
    unfinishedLine = text.substring(end);
    assertThat(ledger.violations().stream().limit(20)).as("violations in the ledger").isEmpty();
  }

  private List<String> membersOf(String host) {
    return hosted.computeIfAbsent(host, any -> new ArrayList<>());
  }

  private Process processOf(String host) {
    return Objects.requireNonNull(hosts.get(host));
  }

  @Override
  public void close() throws IOException {
    hosts.values().forEach(it -> it.destroyForcibly().onExit().join());
    appended.close();
  }
}
