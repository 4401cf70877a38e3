package io.agentsync.internal.codec;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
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
}
