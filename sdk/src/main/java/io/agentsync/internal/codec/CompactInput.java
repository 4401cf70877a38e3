package io.agentsync.internal.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.agentsync.model.Names;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads one part of what {@link CompactOutput} has written. */
final class CompactInput {

  static final int MILLI = 1_000_000;

  private final byte[] bytes;
  private final int[] starts;
  private final int[] lengths;
  private final @Nullable String[] strings;
  private final List<Set<String>> sets = new ArrayList<>();
  private int position;
  private long lastSecond;

  CompactInput(byte[] bytes, int part) {
    this.bytes = bytes;
    int count = integer();
    this.starts = new int[count];
    this.lengths = new int[count];
    this.strings = new String[count];
    for (int i = 0; i < count; i++) {
      lengths[i] = integer();
      starts[i] = position;
      position += Math.abs(lengths[i]);
    }
    int length = integer();
    for (int i = 0; i < part; i++) {
      position += length;
      length = integer();
    }
  }

  long number() {
    long value = 0;
    int shift = 0;
    byte next;
    do {
      next = bytes[position++];
      value |= (next & 0x7FL) << shift;
      shift += 7;
    } while (next < 0);
    return (value >>> 1) ^ -(value & 1);
  }

  int integer() {
    return (int) number();
  }

  String string() {
    int index = integer();
    String text = strings[index];
    if (text == null) {
      text =
          lengths[index] >= 0
              ? new String(bytes, starts[index], lengths[index], ISO_8859_1)
              : ByteBuffer.wrap(bytes, starts[index], -lengths[index]).asCharBuffer().toString();
      strings[index] = text;
    }
    return text;
  }

  Set<String> names() {
    int count = integer();
    if (count < 0) {
      return sets.get(~count);
    }
    List<String> names = new ArrayList<>(count);
    boolean sorted = true;
    for (int i = 0; i < count; i++) {
      names.add(string());
      sorted &= i == 0 || names.get(i - 1).compareTo(names.get(i)) < 0;
    }
    Set<String> set =
        sorted ? Names.sorted(names) : Collections.unmodifiableSet(new LinkedHashSet<>(names));
    sets.add(set);
    return set;
  }

  Instant instant() {
    lastSecond += number();
    return Instant.ofEpochSecond(lastSecond, nanos());
  }

  int nanos() {
    int value = integer();
    return value >= 0 ? value * MILLI : -value;
  }
}
