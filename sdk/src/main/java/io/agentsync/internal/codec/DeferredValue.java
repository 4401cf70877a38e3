package io.agentsync.internal.codec;

import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/** A kind of object that only promises a value. Its JSON would hold its state, not that value. */
enum DeferredValue {
  FUTURE(
      "%s is a future, not a value. Wait for it, for example with join() or get(), and pass its result",
      "java.util.concurrent.Future",
      "java.util.concurrent.CompletionStage",
      "io.vertx.core.Future",
      "kotlinx.coroutines.Deferred",
      "scala.concurrent.Future"),
  PUBLISHER(
      "%s is a publisher, not a value. Wait for its items and pass those, for example with block() on a Mono or collectList().block() on a Flux",
      "java.util.concurrent.Flow$Publisher",
      "org.reactivestreams.Publisher",
      "io.reactivex.rxjava3.core.CompletableSource",
      "io.reactivex.rxjava3.core.MaybeSource",
      "io.reactivex.rxjava3.core.ObservableSource",
      "io.reactivex.rxjava3.core.SingleSource",
      "io.smallrye.mutiny.Uni",
      "kotlinx.coroutines.flow.Flow");

  private final String refusal;

  /** Names, because the SDK does not depend on these libraries. */
  @SuppressWarnings("ImmutableEnumChecker")
  private final Set<String> interfaces;

  DeferredValue(String refusal, String... interfaces) {
    this.refusal = refusal;
    this.interfaces = Set.of(interfaces);
  }

  static Optional<DeferredValue> of(Class<?> type) {
    return Arrays.stream(values()).filter(kind -> kind.includes(type)).findFirst();
  }

  /** Throws {@link UnusableValueException} if the type is a future or a publisher. */
  static void refuse(Class<?> type) {
    Optional<DeferredValue> kind = of(type);
    if (kind.isPresent()) {
      throw new UnusableValueException(kind.get().refusal.formatted(type.getName()));
    }
  }

  private boolean includes(Class<?> type) {
    Class<?> parent = type.getSuperclass();
    return interfaces.contains(type.getName())
        || Arrays.stream(type.getInterfaces()).anyMatch(this::includes)
        || (parent != null && includes(parent));
  }
}
