package io.agentsync.examples;

/** Chooses an example's store: the first argument, or {@code shared-state} by default. */
final class ExampleStore {

  private ExampleStore() {}

  static String of(String... args) {
    return args.length > 0 ? args[0] : "shared-state";
  }
}
