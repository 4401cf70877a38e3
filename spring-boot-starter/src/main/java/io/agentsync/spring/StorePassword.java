package io.agentsync.spring;

import java.util.function.Supplier;

/**
 * The source of the password of a PostgreSQL store. Define a bean of this type to log in with a
 * token that rotates. The bean takes precedence over {@code agent-sync.password} and any other
 * password.
 */
@FunctionalInterface
public interface StorePassword extends Supplier<String> {

  /**
   * Returns the current password. This method is called for each new connection, from any thread,
   * so it should cache a token that is expensive to get.
   */
  @Override
  String get();
}
