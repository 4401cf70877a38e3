package io.agentsync.internal.codec;

import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.stream.Stream;

/** Knows the types that an object works with, but that hold none of its data, such as a logger. */
final class DatalessTypes {

  /** Names, because the SDK does not depend on most of these libraries and modules. */
  private static final Set<String> NAMES =
      Set.of(
          "java.lang.System$Logger",
          "java.util.logging.Logger",
          "org.slf4j.Logger",
          "ch.qos.logback.classic.Logger",
          "org.apache.commons.logging.Log",
          "org.apache.log4j.Logger",
          "org.apache.logging.log4j.Logger",
          "org.jboss.logging.BasicLogger",
          "org.jboss.logging.Logger",
          "org.springframework.core.log.LogAccessor",
          "org.tinylog.TaggedLogger",
          "com.google.common.flogger.FluentLogger",
          "io.github.oshai.kotlinlogging.KLogger",
          "java.util.concurrent.locks.Condition",
          "java.util.concurrent.locks.Lock",
          "java.util.concurrent.locks.ReadWriteLock",
          "java.util.concurrent.locks.StampedLock",
          "java.util.concurrent.CountDownLatch",
          "java.util.concurrent.CyclicBarrier",
          "java.util.concurrent.Phaser",
          "java.util.concurrent.Semaphore",
          "java.text.Collator",
          "java.text.Format",
          "java.time.format.DateTimeFormatter",
          "java.util.HexFormat",
          "com.fasterxml.jackson.databind.ObjectMapper",
          "com.fasterxml.jackson.databind.ObjectReader",
          "com.fasterxml.jackson.databind.ObjectWriter",
          "tools.jackson.databind.ObjectMapper",
          "tools.jackson.databind.ObjectReader",
          "tools.jackson.databind.ObjectWriter",
          "com.google.gson.Gson",
          "jakarta.json.bind.Jsonb",
          "java.lang.ThreadLocal",
          "java.net.http.HttpClient",
          "java.time.InstantSource",
          "java.util.concurrent.Executor",
          "java.util.concurrent.ThreadFactory",
          "java.util.random.RandomGenerator");

  private DatalessTypes() {}

  /** A subtype counts too, unless it is an application's class with fields of its own. */
  static boolean contain(Class<?> type) {
    if (NAMES.contains(type.getName())) {
      return true;
    }
    Class<?> parent = type.getSuperclass();
    if (type.isInterface() || LostFields.isOfJdk(type)) {
      return Stream.concat(Stream.ofNullable(parent), Stream.of(type.getInterfaces()))
          .anyMatch(DatalessTypes::contain);
    }
    return parent != null
        && contain(parent)
        && Stream.of(type.getDeclaredFields()).allMatch(it -> Modifier.isStatic(it.getModifiers()));
  }
}
