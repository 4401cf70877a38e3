package io.agentsync.internal.codec;

import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.SafeText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.util.ClassUtil;
import tools.jackson.databind.util.NameTransformer;
import tools.jackson.databind.util.TokenBuffer;

/**
 * Reads the objects of an application's class, and looks at how their fields are spelled. A class
 * with {@code @JsonNaming} also reads its Java names. Any other spelling of a missing field is
 * refused, because the mapper would skip its value and leave the field null.
 */
final class FieldSpellings extends DelegatingDeserializer {

  /** Puts this class around the mapper's own readers. */
  static final class Everywhere extends ValueDeserializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public ValueDeserializer<?> modifyDeserializer(
        DeserializationConfig config, BeanDescription.Supplier type, ValueDeserializer<?> usual) {
      // The mapper can create the inner class of a bean only if it recognizes its own reader.
      if (!(usual instanceof BeanDeserializerBase)
          || ClassUtil.isNonStaticInnerClass(type.getBeanClass())) {
        return usual;
      }
      Set<String> declared = new HashSet<>();
      Map<String, String> byJavaName = new HashMap<>();
      boolean renames =
          config.getAnnotationIntrospector().findNamingStrategy(config, type.getClassInfo())
              != null;
      for (BeanPropertyDefinition property : type.get().findProperties()) {
        declared.add(property.getName());
        if (renames && !property.isExplicitlyNamed()) {
          byJavaName.put(property.getInternalName(), property.getName());
        }
      }
      declared.addAll(type.get().getIgnoredPropertyNames());
      declared.addAll(
          config
              .getAnnotationIntrospector()
              .findPropertyIgnoralByName(config, type.getClassInfo())
              .getIgnored());
      byJavaName.keySet().removeAll(declared);
      return new FieldSpellings(usual, declared, byJavaName);
    }
  }

  private static final int LONGEST_NAME = 80;

  /** The names that the class knows, even if it only writes them or ignores them. */
  private final Set<String> declared;

  private final Map<String, String> byJavaName;

  private FieldSpellings(
      ValueDeserializer<?> usual, Set<String> declared, Map<String, String> byJavaName) {
    super(usual);
    this.declared = declared;
    this.byJavaName = byJavaName;
  }

  /** Returns the mapper's own reader. */
  static ValueDeserializer<?> unwrap(ValueDeserializer<?> reader) {
    return reader instanceof FieldSpellings it ? it.getDelegatee() : reader;
  }

  /** Returns the Java names that a reader accepts besides the names that the mapper writes. */
  static Set<String> javaNamesOf(ValueDeserializer<?> reader) {
    return reader instanceof FieldSpellings it ? it.byJavaName.keySet() : Set.of();
  }

  /** Returns what all spellings of a name have in common. */
  static String letters(String name) {
    return name.replace("_", "")
        .replace("-", "")
        .replace(".", "")
        .replace(" ", "")
        .toLowerCase(Locale.ROOT);
  }

  /** Throws {@link UnusableValueException} if an unknown and a missing field are spelled alike. */
  static void refuseAlike(Class<?> type, Collection<String> unknown, Collection<String> missing) {
    if (unknown.isEmpty() || missing.isEmpty()) {
      return;
    }
    Map<String, String> byLetters = new HashMap<>();
    missing.forEach(it -> byLetters.put(letters(it), it));
    for (String name : unknown) {
      String meant = byLetters.get(letters(name));
      if (meant != null) {
        throw new UnusableValueException(
            "it has the field \"%1$s\", but %2$s spells it \"%3$s\", so its value would be lost. Send \"%3$s\", or add @JsonAlias(\"%1$s\") to that field"
                .formatted(
                    SafeText.of(FreeText.truncate(name, LONGEST_NAME)),
                    type.getSimpleName(),
                    meant));
      }
    }
  }

  @Override
  protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> usual) {
    return new FieldSpellings(usual, declared, byJavaName);
  }

  @Override
  public ValueDeserializer<?> createContextual(
      DeserializationContext context, @Nullable BeanProperty property) {
    return _newIfChanged(
        context.handleSecondaryContextualization(
            _delegatee, property, ((BeanDeserializerBase) _delegatee).getValueType()));
  }

  /** An unwrapped object shares its fields with the object around it, which checks them all. */
  @Override
  @SuppressWarnings("unchecked") // The mapper's reader is one for Object.
  public ValueDeserializer<Object> unwrappingDeserializer(
      DeserializationContext context, NameTransformer names) {
    return (ValueDeserializer<Object>) _delegatee.unwrappingDeserializer(context, names);
  }

  @Override
  public Object deserialize(JsonParser parser, DeserializationContext context) {
    // After a type ID, the parser is already inside the object.
    boolean atStart = parser.hasToken(JsonToken.START_OBJECT);
    if (!(atStart || parser.hasToken(JsonToken.PROPERTY_NAME))
        || !(_delegatee instanceof BeanDeserializerBase bean)
        || bean.getValueInstantiator().canCreateUsingDelegate()) {
      return super.deserialize(parser, context);
    }
    Set<String> given = new HashSet<>();
    TokenBuffer object = context.bufferForInputBuffering(parser);
    object.writeStartObject();
    for (String name = atStart ? parser.nextName() : parser.currentName();
        name != null;
        name = parser.nextName()) {
      String read = byJavaName.getOrDefault(name, name);
      boolean isFirst = given.add(read);
      parser.nextToken();
      if (isFirst || read.equals(name)) {
        object.writeName(read);
        object.copyCurrentStructure(parser);
      } else {
        parser.skipChildren();
      }
    }
    object.writeEndObject();
    if (!declared.containsAll(given) && !bean.hasAnySetter()) {
      check(bean, given, context.getConfig());
    }
    return super.deserialize(object.asParserOnFirstToken(context, parser), context);
  }

  private void check(BeanDeserializerBase bean, Set<String> given, DeserializationConfig config) {
    Set<String> missing = new HashSet<>();
    bean.collectAllPropertyNamesTo(missing);
    Set<String> unknown = new TreeSet<>(given);
    unknown.removeAll(declared);
    unknown.removeAll(missing);
    missing.removeAll(given);
    bean.properties()
        .forEachRemaining(property -> {
          List<String> names = namesOf(property, config);
          if (names.stream().anyMatch(it -> has(given, it, bean.isCaseInsensitive()))) {
            names.forEach(missing::remove);
          }
        });
    refuseAlike(handledType(), unknown, missing);
  }

  private static boolean has(Set<String> given, String name, boolean inAnyCase) {
    return inAnyCase ? given.stream().anyMatch(name::equalsIgnoreCase) : given.contains(name);
  }

  private static List<String> namesOf(SettableBeanProperty property, DeserializationConfig config) {
    List<String> names = new ArrayList<>(List.of(property.getName()));
    property.findAliases(config).forEach(it -> names.add(it.getSimpleName()));
    return names;
  }
}
