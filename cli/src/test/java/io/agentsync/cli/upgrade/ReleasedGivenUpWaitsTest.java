package io.agentsync.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.RecordedStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.internal.codec.AgentRecordCodec;
import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.registry.AgentRecord.Register;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.internal.syncpoint.WithdrawalReason.GaveUp;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import io.agentsync.model.Severity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A wait that a released commit has given up keeps who had waited, for whom, and why. {@code
 * sample-given-up-waits.sh} has written the stores.
 */
@Tag("needs-time")
@Timeout(120)
class ReleasedGivenUpWaitsTest {

  private static final String RELEASE = "221423a0-given-up-waits";

  private interface Decoder {
    Object decode(byte[] record) throws Exception;
  }

  @TempDir private Path directory;

  @Test
  void theCausesAreStillKnownInADirectory() throws Exception {
    assertKnown(RecordedStore.inDirectory(RELEASE, directory));
  }

  @Test
  void theCausesAreStillKnownOnPostgres() throws Exception {
    RecordedStore.onPostgres(RELEASE, ReleasedGivenUpWaitsTest::assertKnown);
  }

  @Test
  void theCausesAreStillKnownOnZooKeeper() throws Exception {
    RecordedStore.onZooKeeper(RELEASE, directory, ReleasedGivenUpWaitsTest::assertKnown);
  }

  private static void assertKnown(String store) throws Exception {
    assertCauses(Tool.in(Map.of("AGENT_SYNC_STORE", store)));
    try (JournalStore journals = Engines.open(store, Durability.PROCESS)) {
      assertFields(journals);
    }
  }

  private static void assertCauses(Tool tool) {
    assertThat(desertion(tool, "draft"))
        .contains("\"waited\":[\"ann\"]", "\"neverArrived\":[\"editor\"]")
        .contains(
            "editor had not arrived yet (asking the model)", "ann waited at draft for editor");
    assertThat(desertion(tool, "review"))
        .contains("ann has failed", "Fix the cause of that failed wait");
    assertThat(desertion(tool, "left"))
        .contains("DEADLOCK", "cid waited at left for dan", "dan waited at right for cid");
    assertThat(desertion(tool, "publish"))
        .contains("editor already passed publish", "with a team that lacks eve");
    assertThat(desertion(tool, "merge"))
        .contains("gil gave up waiting and left", "hal and ivy waited at merge for gil");
  }

  /** These fields show in the tool's output only while a wait is open or recent. */
  private static void assertFields(JournalStore store) throws Exception {
    assertThat(read(store, AgentJournals.of("editor"), AgentRecordCodec::decode, Register.class))
        .extracting(Register::number)
        .containsExactly(1L, 2L);
    assertThat(read(store, syncPoint("publish"), SyncRecordCodec::decode, Mismatch.class))
        .extracting(Mismatch::listed)
        .containsExactly(true);
    assertThat(read(store, syncPoint("left"), SyncRecordCodec::decode, Withdraw.class))
        .extracting(it -> ((GaveUp) it.because().orElseThrow()).severity())
        .containsExactly(Severity.ERROR);
  }

  private static String desertion(Tool tool, String syncId) {
    return tool.run("diagnose", syncId, "--json").json().at("/syncPoint/desertion").toString();
  }

  private static JournalName syncPoint(String id) {
    return new JournalName(Space.of("syncpoints"), id);
  }

  private static <T> List<T> read(
      JournalStore store, JournalName name, Decoder decoder, Class<T> kind) throws Exception {
    List<Object> records = new ArrayList<>();
    try (Journal journal = store.open(name).orElseThrow()) {
      for (Entry entry : journal.read()) {
        records.add(decoder.decode(entry.bytes()));
      }
    }
    return records.stream().filter(kind::isInstance).map(kind::cast).toList();
  }
}
