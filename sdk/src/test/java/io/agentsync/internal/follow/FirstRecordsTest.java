package io.agentsync.internal.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An engine makes only the records durable that have been read from it. */
class FirstRecordsTest {

  @Test
  void theRecordsWithWhichAJournalWasCreatedAreReadBeforeTheyAreMadeDurable() {
    byte[] head = SyncPointJournals.KIND.encode(SyncRecord.Head.FIRST);
    List<String> calls = new ArrayList<>();
    Object journal =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Journal.class},
            (proxy, method, arguments) -> {
              calls.add(method.getName());
              return method.getName().equals("read") ? List.of(new Entry(head, 0)) : true;
            });
    var folded = new FoldedJournal<>(SyncPointJournals.KIND, (Journal) journal);
    folded.beginWith(List.of(SyncRecord.Head.FIRST), List.of(head));

    folded.sync();

    assertThat(calls).containsSubsequence("read", "sync");
  }
}
