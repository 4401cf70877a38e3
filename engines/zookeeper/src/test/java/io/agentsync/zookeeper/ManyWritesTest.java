package io.agentsync.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many journals are created and appended to in few transactions, and exactly once. */
class ManyWritesTest {

  private static final Space SPACE = new Space("jobagents", Optional.of("j"));
  private static final List<JournalName> NAMES =
      IntStream.range(0, 300).mapToObj(i -> SPACE.journal("w" + i)).toList();

  private final String direct = TestEnsemble.freshLocation();
  private FaultyProxy proxy;
  private JournalStore store;

  @BeforeEach
  void open() throws Exception {
    proxy = TestEnsemble.newProxy();
    store = Engines.open(TestEnsemble.through(proxy, direct), Durability.POWER);
  }

  @AfterEach
  void close() throws Exception {
    store.close();
    proxy.close();
  }

  @Test
  void queuedWorkersShareTheirWrites() throws Exception {
    List<Integer> inputs = IntStream.range(0, 500).boxed().toList();
    try (AgentSynchronizer sync = AgentSynchronizer.open(direct);
        SyncJob job = sync.job("j")) {
      job.fanOut("g", inputs, Integer.class, (me, input) -> input).atATime(1).quorum(1).await();
    }

    // Each worker has been registered, queued and deregistered.
    assertThat(transactionsOfAgents()).isBetween(3L, inputs.size() / 2L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void j06_journalsAreCreatedOnce_ifTheRequestOrItsAnswerIsLost(boolean arrives) {
    store.create(SPACE.journal("other"));
    cut(arrives);

    // One transaction, because later ones are skipped if the session expires.
    assertThat(create(NAMES.subList(0, 50)))
        .hasSize(50)
        .allSatisfy(journal -> assertThat(texts(journal.read())).containsExactly("first"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void j06_recordsAreAppendedOnce_ifTheRequestOrItsAnswerIsLost(boolean arrives) {
    List<Journal> journals = create(NAMES);
    cut(arrives);

    assertThat(append(journals).values())
        .hasSameSizeAs(NAMES)
        .allSatisfy(it -> assertThat(texts(it.entries())).containsExactly("first", "second"));
  }

  @Test
  void namesThatHaveBeenUsedAreSkipped_andTheOthersAreCreated() {
    store.create(NAMES.get(0));
    store.remove(store.create(NAMES.get(1)), "tombstone".getBytes(UTF_8));

    assertThat(create(NAMES.subList(0, 4)))
        .extracting(Journal::name)
        .containsExactlyInAnyOrder(NAMES.get(2), NAMES.get(3));
  }

  @Test
  void aDeletedJournalDoesNotKeepTheOthersFromTheirRecords() {
    List<Journal> journals = create(NAMES.subList(0, 2));
    store.deleteJournals(List.of(journals.get(0).name()));

    Map<Journal, Journal.AppendResult> results = append(journals);

    assertThat(results.get(journals.get(0)).entries()).isEmpty();
    assertThat(texts(results.get(journals.get(1)).entries())).containsExactly("first", "second");
  }

  private void cut(boolean afterTheRequest) {
    if (afterTheRequest) {
      proxy.cutAfter(FaultyProxy.TRANSACTION);
    } else {
      proxy.cutBefore(FaultyProxy.TRANSACTION);
    }
  }

  private List<Journal> create(List<JournalName> names) {
    return store.createNew(withRecord(names, "first"));
  }

  private Map<Journal, Journal.AppendResult> append(List<Journal> journals) {
    return store.appendAll(withRecord(journals, "second"));
  }

  /** Counts the transactions that have created the records of the job's agents. */
  private long transactionsOfAgents() {
    EnsembleLocation location = EnsembleLocation.parse(direct);
    try (EnsembleClient client =
        new EnsembleClient(location, ClientSettings.load(location, Map.of()))) {
      Znodes znodes = new Znodes(client);
      List<String> names = znodes.childPaths(new ZnodePaths(location.root()).journals(SPACE));
      List<String> records = znodes.childPathsOfAll(znodes.childPathsOfAll(names));
      ReadBatch read = znodes.readAll(records);
      return records.stream()
          .map(path -> read.data(path).orElseThrow().stat().getCzxid())
          .distinct()
          .count();
    }
  }

  private static <T> Map<T, List<byte[]>> withRecord(List<T> keys, String record) {
    return keys.stream().collect(Collectors.toMap(it -> it, it -> List.of(record.getBytes(UTF_8))));
  }

  private static List<String> texts(List<Entry> entries) {
    return entries.stream().map(it -> new String(it.bytes(), UTF_8)).toList();
  }
}
