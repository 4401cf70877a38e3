package io.agentsync.zookeeper;

import io.agentsync.model.StoreException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A new znode that holds journal records. Its data is a unique token followed by one or more
 * records, each preceded by a line feed. If the response to the create request is lost, the token
 * shows whether the znode was created.
 */
final class RecordZnode {

  static final int MAX_RECORD_BYTES = 256 * 1024;

  /** Short records share a znode up to this size; a longer one has its own. */
  private static final int MAX_SHARED_BYTES = 64 * 1024;

  private final String token;
  private final byte[] data;

  private RecordZnode(String token, byte[] data) {
    this.token = token;
    this.data = data;
  }

  String token() {
    return token;
  }

  byte[] data() {
    return data;
  }

  /**
   * Packs records into as few znodes as possible, in their order.
   *
   * @param journal the address of the journal, for errors
   */
  static List<RecordZnode> pack(String journal, List<byte[]> records) {
    List<RecordZnode> znodes = new ArrayList<>();
    String token = Znodes.newToken();
    ByteArrayOutputStream data = startWith(token);
    boolean empty = true;
    for (byte[] record : records) {
      if (record.length > MAX_RECORD_BYTES) {
        throw new StoreException(
            journal,
            "a record of %d bytes exceeds the limit of %d bytes. Reduce the size of its payload or metadata"
                .formatted(record.length, MAX_RECORD_BYTES),
            null);
      }
      if (!empty && data.size() + record.length > MAX_SHARED_BYTES) {
        znodes.add(new RecordZnode(token, data.toByteArray()));
        token = Znodes.newToken();
        data = startWith(token);
      }
      data.write('\n');
      data.writeBytes(record);
      empty = false;
    }
    if (!empty) {
      znodes.add(new RecordZnode(token, data.toByteArray()));
    }
    return znodes;
  }

  /** Returns the records in the data of a znode, in their order. */
  static List<byte[]> recordsIn(byte[] data) {
    List<byte[]> records = new ArrayList<>();
    int begin = lineEnd(data, 0) + 1;
    while (begin <= data.length) {
      int end = lineEnd(data, begin);
      if (end > begin) {
        records.add(Arrays.copyOfRange(data, begin, end));
      }
      begin = end + 1;
    }
    return records;
  }

  /** Returns the token in the data of a znode. */
  static String tokenIn(byte[] data) {
    return new String(data, 0, lineEnd(data, 0), StandardCharsets.UTF_8);
  }

  private static ByteArrayOutputStream startWith(String token) {
    ByteArrayOutputStream data = new ByteArrayOutputStream();
    data.writeBytes(token.getBytes(StandardCharsets.UTF_8));
    return data;
  }

  private static int lineEnd(byte[] data, int from) {
    int at = from;
    while (at < data.length && data[at] != '\n') {
      at++;
    }
    return at;
  }
}
