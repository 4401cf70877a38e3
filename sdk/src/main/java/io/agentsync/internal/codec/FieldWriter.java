package io.agentsync.internal.codec;

import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Writes one JSON object, field by field. */
final class FieldWriter extends ValueWriter {

  /** The kind of the first record of every journal. */
  static final String HEAD = "journal";

  /** The version of the format, which the first record names. */
  static final long VERSION = 1;

  /** The field which says that {@code at} is the time of the store's server. */
  static final String SERVER_TIME = "serverTime";

  /** Marks a boot ID that a container has mounted, with its host name. */
  static final String BOOT_MOUNTED_IN = "bootMountedIn";

  /** Set for a record that would be too long with the field of {@link SubclassCodec}. */
  boolean omitsSubclasses;

  FieldWriter() {
    this(Long.MAX_VALUE);
  }

  FieldWriter(long limit) {
    super(limit);
    out.writeStartObject();
  }

  /** Ends the object and returns its text. */
  @Override
  byte[] toBytes() {
    out.writeEndObject();
    return super.toBytes();
  }

  FieldWriter put(String name, String value) {
    out.writeStringProperty(name, value);
    return this;
  }

  FieldWriter put(String name, long value) {
    out.writeNumberProperty(name, value);
    return this;
  }

  FieldWriter put(String name, Collection<String> values) {
    out.writeArrayPropertyStart(name);
    for (String value : values) {
      out.writeString(value);
    }
    out.writeEndArray();
    return this;
  }

  /** Adds a field, unless the value is an empty optional. */
  FieldWriter put(String name, Object value) {
    Object present = value instanceof Optional<?> optional ? optional.orElse(null) : value;
    if (present != null) {
      out.writeName(name);
      write(present);
    }
    return this;
  }

  FieldWriter putIfTrue(String name, boolean value) {
    if (value) {
      out.writeBooleanProperty(name, true);
    }
    return this;
  }

  FieldWriter putIfAny(String name, Collection<String> values) {
    return values.isEmpty() ? this : put(name, values);
  }

  /** Adds an array with one object for each item. */
  <T> FieldWriter putObjects(String name, List<T> items, BiConsumer<FieldWriter, T> fields) {
    out.writeArrayPropertyStart(name);
    for (T item : items) {
      out.writeStartObject();
      fields.accept(this, item);
      end();
    }
    out.writeEndArray();
    return this;
  }

  /** Begins an object as the value of a field. The next fields are its own until it ends. */
  FieldWriter begin(String name) {
    out.writeObjectPropertyStart(name);
    return this;
  }

  FieldWriter end() {
    out.writeEndObject();
    return this;
  }

  FieldWriter head(long version, long epoch, long after) {
    return put("kind", HEAD).put("version", version).put("epoch", epoch).put("after", after);
  }

  FieldWriter time(String name, Instant time) {
    return put(name, Timestamps.write(time));
  }

  FieldWriter optionalSpec(String name, Optional<Spec> spec) {
    return spec.isPresent() ? begin(name).spec(spec.get()).end() : this;
  }

  FieldWriter spec(Spec spec) {
    put("required", spec.required()).put("rule", spec.rule().label());
    if (spec.rule() instanceof CompletionRule.Quorum quorum) {
      put("quorum", quorum.least());
    }
    return put("timeoutMillis", spec.timeout().toMillis());
  }

  FieldWriter optionalAt(Optional<Moment> at) {
    return at.isPresent() ? at(at.get()) : this;
  }

  FieldWriter at(String name, Moment at) {
    return begin(name).at(at).end();
  }

  /** Writes a field whose released form is a plain time, and its other clock in a second field. */
  FieldWriter timeWithClock(String name, Moment at) {
    put(name, Timestamps.write(at.wall()));
    return at.domain().isPresent() ? at(name + "Clock", at) : this;
  }

  FieldWriter at(Moment at) {
    put("at", Timestamps.write(at.wall()));
    if (at.domain().isPresent()) {
      Domain domain = at.domain().get();
      // First, so that no domain's text in RepeatedText is the beginning of another's.
      putIfTrue(SERVER_TIME, domain.hasServerTime());
      put(BOOT_MOUNTED_IN, domain.mountedIn());
      put("boot", domain.boot()).put("timens", domain.timeNamespace());
      put("mono", at.nanos());
    }
    return this;
  }
}
