package io.agentsync.internal.view;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Creates the maps in which a process remembers something about each name. */
public final class RecentlyUsed {

  /** Bounds the memory of a process whose jobs keep using new names. */
  private static final int MOST_NAMES = 10_000;

  private RecentlyUsed() {}

  /** Returns the size of a cache, unless a test of a long life has made all caches small. */
  public static int limit(int usual) {
    return Math.min(usual, Integer.getInteger("agentsync.test.cacheLimit", usual));
  }

  /** Returns a thread-safe map that drops its least recently used entry when it is full. */
  public static <K, V> Map<K, V> map() {
    return map(MOST_NAMES);
  }

  /** Like the other form, with room for the given number of entries. */
  public static <K, V> Map<K, V> map(int most) {
    int limit = limit(most);
    return Collections.synchronizedMap(
        new LinkedHashMap<>(16, 0.75f, true) {
          @Override
          protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
            return size() > limit;
          }
        });
  }
}
