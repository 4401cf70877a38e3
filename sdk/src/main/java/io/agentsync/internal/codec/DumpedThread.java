package io.agentsync.internal.codec;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/**
 * One thread of the JVM's thread dump in JSON. A monitor is named by its class and identity hash,
 * and a text that the dump lacks is empty.
 *
 * @param frames as {@link StackTraceElement#toString} writes them
 * @param blockedOn the monitor that the thread wants to enter
 * @param waitingOn the monitor that the thread has released in {@link Object#wait}
 * @param monitors the monitors that the thread has entered
 */
public record DumpedThread(
    long id,
    String name,
    String state,
    List<String> frames,
    String blockedOn,
    String waitingOn,
    List<String> monitors) {

  /** Reads a dump one thread at a time, because it may be larger than the heap. */
  public static void readAll(InputStream dump, Consumer<DumpedThread> reader) {
    try (JsonParser in = Json.Library.FACTORY.createParser(ObjectReadContext.empty(), dump)) {
      for (JsonToken token = in.nextToken(); token != null; token = in.nextToken()) {
        if (token == JsonToken.START_ARRAY && "threads".equals(in.currentName())) {
          while (in.nextToken() == JsonToken.START_OBJECT) {
            reader.accept(read(in));
          }
        }
      }
    }
  }

  private static DumpedThread read(JsonParser in) {
    Map<String, String> texts = new HashMap<>();
    Map<String, List<String>> lists = new HashMap<>();
    while (in.nextToken() == JsonToken.PROPERTY_NAME) {
      String field = in.currentName();
      if (in.nextToken().isScalarValue()) {
        texts.put(field, in.getValueAsString(""));
      } else {
        lists.put(field, textsInArrays(in));
      }
    }
    return new DumpedThread(
        Long.parseLong(texts.getOrDefault("tid", "")),
        texts.getOrDefault("name", ""),
        texts.getOrDefault("state", ""),
        lists.getOrDefault("stack", List.of()),
        texts.getOrDefault("blockedOn", ""),
        texts.getOrDefault("waitingOn", ""),
        lists.getOrDefault("monitorsOwned", List.of()));
  }

  /** Reads an array or an object, and returns the texts that are elements of any array in it. */
  private static List<String> textsInArrays(JsonParser in) {
    List<String> texts = new ArrayList<>();
    int depth = in.streamReadContext().getNestingDepth();
    while (in.streamReadContext().getNestingDepth() >= depth) {
      if (in.nextToken() == JsonToken.VALUE_STRING && in.streamReadContext().inArray()) {
        texts.add(in.getString());
      }
    }
    return texts;
  }
}
