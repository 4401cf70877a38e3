package io.agentsync.model.text;

import org.jspecify.annotations.Nullable;

/**
 * A number in a payload that Java would print differently than it was written, such as {@code
 * 19.90} or {@code 1e3}. It keeps the text, so that the number can be passed on unchanged.
 */
public final class ExactNumber extends Number {
  private static final long serialVersionUID = 1L;

  private final String text;
  private final Number value;

  private ExactNumber(String text, Number value) {
    this.text = text;
    this.value = value;
  }

  /**
   * Returns a number that prints as {@code text}. This is {@code value} itself if it already prints
   * that way.
   *
   * @param text the number as it was written in JSON
   * @param value the same number as a JDK type
   */
  public static Number of(String text, Number value) {
    return value.toString().equals(text) ? value : new ExactNumber(text, value);
  }

  /** Returns the number as a JDK type. */
  public Number value() {
    return value;
  }

  @Override
  public int intValue() {
    return value.intValue();
  }

  @Override
  public long longValue() {
    return value.longValue();
  }

  @Override
  public float floatValue() {
    return value.floatValue();
  }

  @Override
  public double doubleValue() {
    return value.doubleValue();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ExactNumber number && text.equals(number.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  /** Returns the number as it was written. */
  @Override
  public String toString() {
    return text;
  }
}
