package io.agentsync.internal.engine;

import io.agentsync.model.Durations;
import io.agentsync.model.InvalidRequestException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The {@code name=value} settings at the end of a store location. Errors name the offending
 * setting.
 */
public final class LocationSettings {

  /** Servers count milliseconds in 31 bits. */
  private static final Duration LONGEST = Duration.ofDays(24);

  private final Function<String, InvalidRequestException> refused;
  private final Map<String, String> values = new LinkedHashMap<>();

  /** Parses the text after the question mark of a location, if there is one. */
  public LocationSettings(
      @Nullable String text, Function<String, InvalidRequestException> refused) {
    this.refused = refused;
    for (String setting : text == null ? new String[0] : text.split("&", -1)) {
      if (!setting.isBlank()) {
        add(setting);
      }
    }
  }

  private void add(String setting) {
    int sign = setting.indexOf('=');
    if (sign <= 0) {
      // Do not quote the setting, which may be a password.
      throw refused.apply("one of its settings is not of the form name=value");
    }
    String name = decode(setting.substring(0, sign));
    String value = decode(setting.substring(sign + 1));
    if (value.isEmpty()) {
      throw refused.apply("\"%s\" has no value".formatted(name));
    }
    if (values.put(name, value) != null) {
      throw refused.apply("\"%s\" is set twice".formatted(name));
    }
  }

  /** Strips surrounding spaces and decodes sequences such as {@code %20}. */
  public static String decode(String text) {
    try {
      return URLDecoder.decode(text.strip().replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      // The percent sign is literal.
      return text.strip();
    }
  }

  public Optional<String> take(String name) {
    return Optional.ofNullable(values.remove(name));
  }

  public Duration takeDuration(String name, Duration defaultValue) {
    String value = values.remove(name);
    if (value == null) {
      return defaultValue;
    }
    Duration duration = Durations.parse(value).orElse(Duration.ZERO);
    if (duration.compareTo(Duration.ofMillis(1)) < 0) {
      throw refused.apply(
          "\"%s=%s\" is not a duration of at least 1ms, such as 10s or 500ms"
              .formatted(name, value));
    }
    if (duration.compareTo(LONGEST) > 0) {
      throw refused.apply(
          "\"%s=%s\" is longer than the maximum of %s"
              .formatted(name, value, Durations.format(LONGEST)));
    }
    return duration;
  }

  public Optional<Path> takeFile(String name) {
    String value = values.remove(name);
    try {
      return Optional.ofNullable(value).map(Path::of);
    } catch (InvalidPathException e) {
      throw refused.apply("\"%s\" is not a valid file name: %s".formatted(name, e.getReason()));
    }
  }

  /** Refuses the settings that have not been taken. */
  public void requireNoOthers() {
    if (!values.isEmpty()) {
      throw refused.apply(
          "\"%s\" is not a known setting".formatted(values.keySet().iterator().next()));
    }
  }
}
