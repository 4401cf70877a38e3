package io.agentsync.internal.codec;

import tools.jackson.core.io.NumberOutput;

/**
 * Prints floating-point numbers as Java 19 and later do, on any JDK. Earlier versions print some
 * numbers with more digits than necessary, such as 2e23.
 */
public final class Decimals {

  private Decimals() {}

  public static String of(double number) {
    return NumberOutput.toString(number, /* useFastWriter= */ true);
  }

  public static String of(float number) {
    return NumberOutput.toString(number, /* useFastWriter= */ true);
  }
}
