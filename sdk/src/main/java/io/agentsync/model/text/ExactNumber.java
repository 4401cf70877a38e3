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
   * Returns a number that prints as the given text: the value itself, if it does.
   *
   * @param text a number in JSON
   * @param value the number as a value of the JDK
   */
  public static Number of(String text, Number value) {
    return value.toString().equals(text) ? value : new ExactNumber(text, value);
  }

  /** Returns the number as a value of the JDK. */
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
