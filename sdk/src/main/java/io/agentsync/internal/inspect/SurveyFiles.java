package io.agentsync.internal.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.CRC32;

/**
 * The files of the survey cache, which save the next process from reading what has not changed. A
 * file begins with what it is about, and ends with a checksum.
 *
 * @param store the location of the store
 */
public record SurveyFiles(
    String store, Function<String, byte[]> load, BiConsumer<String, byte[]> save) {

  private byte[] title(String topic) {
    return (store + "\n" + topic + "\n").getBytes(UTF_8);
  }

  private static String name(byte[] title) {
    return "store-" + Long.toHexString(checksum(title, title.length));
  }

  /** Returns the content of a file; empty if it is missing, damaged or about something else. */
  Optional<ByteBuffer> read(String topic) {
    byte[] title = title(topic);
    byte[] file = load.apply(name(title));
    int end = file.length - Long.BYTES;
    return end >= title.length
            && Arrays.equals(file, 0, title.length, title, 0, title.length)
            && ByteBuffer.wrap(file).getLong(end) == checksum(file, end)
        ? Optional.of(ByteBuffer.wrap(file, title.length, end - title.length))
        : Optional.empty();
  }

  /** Replaces a file with content of a known length, which spares a small heap a second copy. */
  void replace(String topic, int length, Consumer<ByteBuffer> content) {
    byte[] title = title(topic);
    byte[] file = new byte[title.length + length + Long.BYTES];
    ByteBuffer out = ByteBuffer.wrap(file).put(title);
    content.accept(out);
    out.putLong(checksum(file, file.length - Long.BYTES));
    save.accept(name(title), file);
  }

  private static long checksum(byte[] content, int end) {
    CRC32 sum = new CRC32();
    sum.update(content, 0, end);
    return sum.getValue();
  }
}
