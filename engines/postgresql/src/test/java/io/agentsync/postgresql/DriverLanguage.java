package io.agentsync.postgresql;

import io.agentsync.testing.TestSize;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import org.postgresql.util.GT;

/** Changes the language of the driver, which reads the JVM's locale only once. */
final class DriverLanguage {

  /** The small size has the translations that keep the fewest English words. */
  private static final List<String> LANGUAGES =
      List.of(
          (TestSize.FULL ? "bg cs de es fr it ja ko nl pl pt-BR ru sr tr zh-CN zh-TW" : "ko zh-CN")
              .split(" ", -1));

  private DriverLanguage() {}

  /** Runs a check in the JVM's language, and then in the driver's translations. */
  static void inEach(Runnable check) throws ReflectiveOperationException {
    check.run();
    Object translator = field("_gt").get(null);
    Field bundle = field("bundle");
    Object usual = bundle.get(translator);
    try {
      for (String language : LANGUAGES) {
        bundle.set(
            translator,
            ResourceBundle.getBundle(
                "org.postgresql.translation.messages", Locale.forLanguageTag(language)));
        check.run();
      }
    } finally {
      bundle.set(translator, usual);
    }
  }

  private static Field field(String name) throws NoSuchFieldException {
    Field field = GT.class.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
