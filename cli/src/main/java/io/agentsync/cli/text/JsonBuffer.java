package io.agentsync.cli.text;

import io.agentsync.model.text.StoredPayload;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * JSON text that is being written. Payloads are only referred to, and are turned into text one at a
 * time when the buffer is written out, because a report may hold many megabytes of them.
 */
public final class JsonBuffer {

  private record Insertion(int at, StoredPayload payload) {}

  /** Everything except the payloads. */
  public final StringBuilder text;

  private final List<Insertion> payloads = new ArrayList<>();

  JsonBuffer(StringBuilder start) {
    this.text = start;
  }

  void append(StoredPayload payload) {
    payloads.add(new Insertion(text.length(), payload));
  }

  /** Appends another buffer, without the given number of characters at its start. */
  void append(JsonBuffer other, int skipped) {
    for (Insertion each : other.payloads) {
      payloads.add(new Insertion(text.length() + each.at() - skipped, each.payload()));
    }
    text.append(skipped == 0 ? other.text : other.text.substring(skipped));
  }

  /** Passes on the text in pieces. */
  void writeTo(Consumer<String> out) {
    int written = 0;
    for (Insertion each : payloads) {
      out.accept(text.substring(written, each.at()));
      ResultText.json(each.payload()).writeTo(out);
      written = each.at();
    }
    out.accept(text.substring(written));
  }

  @Override
  public String toString() {
    if (payloads.isEmpty()) {
      return text.toString();
    }
    StringBuilder all = new StringBuilder();
    writeTo(all::append);
    return all.toString();
  }
}
