package io.agentsync.internal.codec;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;

/** What annotations mean to the mapper, where that differs from the JSON library's default. */
final class PayloadAnnotations extends JacksonAnnotationIntrospector {
  private static final long serialVersionUID = 1L;

  /** Writing regions would override a format that the application has chosen, and reads with. */
  @Override
  public JsonFormat.@Nullable Value findFormat(MapperConfig<?> config, Annotated element) {
    JsonFormat.Value format = super.findFormat(config, element);
    return format != null
            && (format.hasPattern() || format.hasTimeZone())
            && format.getFeature(JsonFormat.Feature.WRITE_DATES_WITH_ZONE_ID) == null
        ? format.withoutFeature(JsonFormat.Feature.WRITE_DATES_WITH_ZONE_ID)
        : format;
  }

  @Override
  public @Nullable Object findNamingStrategy(MapperConfig<?> config, AnnotatedClass type) {
    UnaryOperator<String> old = Jackson2Annotations.naming(type, "JsonNaming").orElse(null);
    if (old == null) {
      return super.findNamingStrategy(config, type);
    }
    return new PropertyNamingStrategies.NamingBase() {
      @Override
      protected String translate(String name) {
        return old.apply(name);
      }
    };
  }

  @Override
  public String[] findEnumValues(
      MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, String[] names) {
    String[] found = super.findEnumValues(config, type, constants, names);
    UnaryOperator<String> old = Jackson2Annotations.naming(type, "EnumNaming").orElse(null);
    for (int i = 0; old != null && i < constants.length; i++) {
      if (found[i] == null) {
        found[i] = old.apply(constants[i].name());
      }
    }
    return found;
  }

  /** A renamed constant is also read in the spelling that it has without the annotation. */
  @Override
  public void findEnumAliases(
      MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, String[][] aliases) {
    super.findEnumAliases(config, type, constants, aliases);
    if (Jackson2Annotations.naming(type, "EnumNaming").isPresent()) {
      for (int i = 0; i < constants.length; i++) {
        aliases[i] =
            Stream.concat(
                    Stream.ofNullable(aliases[i]).flatMap(Stream::of),
                    Stream.of(constants[i].toString()))
                .toArray(String[]::new);
      }
    }
  }
}
