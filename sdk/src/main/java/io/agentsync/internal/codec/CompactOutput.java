package io.agentsync.internal.codec;

import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes the bytes of {@link CompactCodec}: the distinct strings, and then parts that refer to them
 * by their positions. {@link CompactInput} reads them.
 */
final class CompactOutput {

  private final Map<String, Integer> strings = new LinkedHashMap<>();
  private final ByteArrayOutputStream parts = new ByteArrayOutputStream();
  private final ByteArrayOutputStream part = new ByteArrayOutputStream();
  private final Map<List<String>, Integer> sets = new HashMap<>();
  private long lastSecond;

  /** Writes a number in seven-bit groups, so that a small one takes one byte. */
  void number(long value) {
    number(value, part);
  }

  private static void number(long value, ByteArrayOutputStream out) {
    long rest = (value << 1) ^ (value >> 63);
    while ((rest & ~0x7FL) != 0) {
      out.write((int) (rest | 0x80));
      rest >>>= 7;
    }
    out.write((int) rest);
  }

  void string(String text) {
    number(strings.computeIfAbsent(text, any -> strings.size()));
  }

  /** Writes a set of names in full only once, because most sets of a wait are the same. */
  void names(Set<String> names) {
    List<String> inOrder = new ArrayList<>(names);
    Integer earlier = sets.putIfAbsent(inOrder, sets.size());
    if (earlier == null) {
      number(inOrder.size());
      inOrder.forEach(this::string);
    } else {
      number(~earlier);
    }
  }

  void instant(Instant time) {
    number(time.getEpochSecond() - lastSecond);
    lastSecond = time.getEpochSecond();
    nanos(time.getNano());
  }

  /** Most times are whole milliseconds. */
  void nanos(int nanos) {
    number(nanos % CompactInput.MILLI == 0 ? nanos / CompactInput.MILLI : -nanos);
  }

  /** Ends a part, which can then be read without the others. */
  void endPart() {
    number(part.size(), parts);
    parts.writeBytes(part.toByteArray());
    part.reset();
    sets.clear();
    lastSecond = 0;
  }

  byte[] toBytes() {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    number(strings.size(), all);
    strings.keySet().forEach(text -> characters(text, all));
    all.writeBytes(parts.toByteArray());
    return all.toByteArray();
  }

  /** UTF-8 would lose a lone surrogate, so text beyond Latin-1 takes two bytes a character. */
  private static void characters(String text, ByteArrayOutputStream out) {
    boolean wide = text.chars().anyMatch(it -> it > 0xFF);
    number(wide ? -2L * text.length() : text.length(), out);
    for (int i = 0; i < text.length(); i++) {
      if (wide) {
        out.write(text.charAt(i) >> 8);
      }
      out.write(text.charAt(i));
    }
  }
}
