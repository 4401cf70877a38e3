package io.agentsync.internal.codec;

import io.agentsync.model.text.StoredPayload;

/** A large string as a result. It is kept as it is, because each copy would take megabytes. */
record TextPayload(String text, int size) implements StoredPayload {

  TextPayload(String text) {
    this(text, (int) Math.min(Integer.MAX_VALUE, sizeInUtf8(text)));
  }

  private static long sizeInUtf8(String text) {
    long bytes = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      bytes += c < 0x80 ? 1 : c < 0x800 || Character.isSurrogate(c) ? 2 : 3;
    }
    return bytes;
  }

  @Override
  public String json() {
    return PayloadBytes.of(text).json();
  }

  @Override
  public Object parse() {
    return text;
  }

  @Override
  public boolean isText() {
    return true;
  }

  @Override
  public String toString() {
    return json();
  }
}
