package io.agentsync.internal.view;

import io.agentsync.journal.JournalName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The view of a {@link JobCopy}, whose journals never change. This class is not thread-safe. */
final class CopyView extends DirectView {

  private final Map<List<Object>, Object> derived = new HashMap<>();

  CopyView(JobCopy copy) {
    super(new CombinedStore(copy));
  }

  @Override
  public boolean isThreadSafe() {
    return false;
  }

  @Override
  @SuppressWarnings("unchecked") // One reader always makes the same type of value.
  public <T> T derive(JournalName name, Object reader, Supplier<T> read) {
    return (T) derived.computeIfAbsent(List.of(name, reader), any -> read.get());
  }
}
