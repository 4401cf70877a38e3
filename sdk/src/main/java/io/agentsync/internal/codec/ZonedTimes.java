package io.agentsync.internal.codec;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.Calendar;
import java.util.Date;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.node.StringNode;

/**
 * A {@code ZonedDateTime} is written with its region, as in {@code
 * 2027-03-24T09:00:00+01:00[Europe/Berlin]}. This class drops the region for a reader that asks for
 * a type without one, and for a comparison with a time that was stored without one.
 */
final class ZonedTimes extends DeserializationProblemHandler {

  private static final String TIME =
      "([-+]?\\d{4,9}-\\d\\d-\\d\\dT[\\d:.]{5,18}(?:Z|[-+][\\d:]{5,8}))\\[[-+\\w/:.~]{1,64}]";
  private static final Pattern TEXT = Pattern.compile(TIME);
  private static final Pattern IN_JSON = Pattern.compile('"' + TIME + '"');

  private static final Set<Class<?>> WITHOUT_REGION =
      Set.of(Instant.class, OffsetDateTime.class, LocalDateTime.class, Date.class, Calendar.class);

  /** Returns a text as a type can parse it. */
  static String textFor(Class<?> type, String text) {
    if (!WITHOUT_REGION.contains(type)) {
      return text;
    }
    Matcher time = TEXT.matcher(text);
    return time.matches() ? time.group(1) : text;
  }

  static boolean occurIn(String json) {
    return IN_JSON.matcher(json).find();
  }

  /** Returns JSON in which a time keeps its region only if the stored JSON has that time too. */
  static String asIn(String stored, String json) {
    Set<String> kept =
        IN_JSON.matcher(stored).results().map(MatchResult::group).collect(Collectors.toSet());
    return IN_JSON.matcher(json).replaceAll(it -> kept.contains(it.group()) ? "$0" : "\"$1\"");
  }

  @Override
  public Object handleWeirdStringValue(
      DeserializationContext context, Class<?> type, String text, String failure) {
    String shorter = textFor(type, text);
    return shorter.equals(text)
        ? NOT_HANDLED
        : context.readTreeAsValue(StringNode.valueOf(shorter), type);
  }

  @Override
  public Object handleWeirdKey(
      DeserializationContext context, Class<?> type, String key, String failure) {
    return handleWeirdStringValue(context, type, key, failure);
  }
}
