package io.agentsync.testing;

import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Exports;
import java.lang.module.ModuleFinder;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The public types of a module and their members, one fact a line. */
public final class PublicApi {

  /** The classes that are public only for the library's own use. */
  public static final Set<String> INTERNAL =
      Set.of("io.agentsync.InternalAccess", "io.agentsync.model.InternalModel");

  private final SortedSet<String> facts = new TreeSet<>();

  private PublicApi() {}

  /** Returns the facts of one type. */
  public static Set<String> of(Class<?> type) {
    PublicApi api = new PublicApi();
    api.add(type);
    return api.facts;
  }

  /** Returns the facts of a directory that is on the class path. */
  public static SortedSet<String> of(Path classes) throws IOException, ClassNotFoundException {
    Predicate<String> exported = exported(classes);
    PublicApi api = new PublicApi();
    try (Stream<Path> files = Files.walk(classes)) {
      for (String file :
          files
              .map(path -> classes.relativize(path).toString())
              .filter(path -> path.endsWith(".class") && !path.endsWith("-info.class"))
              .toList()) {
        String name = file.substring(0, file.lastIndexOf('.')).replace(File.separatorChar, '.');
        if (exported.test(name.substring(0, name.lastIndexOf('.'))) && !INTERNAL.contains(name)) {
          api.add(Class.forName(name, false, PublicApi.class.getClassLoader()));
        }
      }
    }
    return api.facts;
  }

  /** Without a module descriptor, all packages count as exported. */
  private static Predicate<String> exported(Path classes) {
    if (!Files.exists(classes.resolve("module-info.class"))) {
      return any -> true;
    }
    Set<String> packages =
        ModuleFinder.of(classes).findAll().stream()
            .flatMap(module -> module.descriptor().exports().stream())
            .filter(exported -> !exported.isQualified())
            .map(Exports::source)
            .collect(Collectors.toSet());
    return packages::contains;
  }

  private void add(Class<?> type) {
    if (!isPublic(type)) {
      return;
    }
    String name = type.getName();
    facts.add(name);
    supertypes(type).stream()
        .filter(PublicApi::isPublic)
        .forEach(above -> facts.add(name + " is a " + above.getName()));
    addCases(type);
    if (isExtensible(type)) {
      facts.add(name + " can be extended");
    }
    for (Field each : type.getDeclaredFields()) {
      if (isVisible(each.getModifiers()) && !each.isSynthetic()) {
        facts.add(name + ": " + text(each));
      }
    }
    for (Constructor<?> each : type.getDeclaredConstructors()) {
      if (isVisible(each.getModifiers())) {
        facts.add(name + ": " + modifiers(each) + "new" + signature(each));
      }
    }
    methods(type)
        .filter(each -> isVisible(each.getModifiers()) && !each.isSynthetic())
        .filter(each -> !isOfObject(each))
        .forEach(each -> facts.add(name + ": " + text(each)));
  }

  /** One more case breaks exhaustive switches and record patterns, so all cases form one fact. */
  private void addCases(Class<?> type) {
    if (type.isEnum()) {
      addAll(
          type,
          "constants",
          Stream.of(type.getEnumConstants()).map(each -> ((Enum<?>) each).name()));
    } else if (type.isRecord()) {
      addAll(
          type,
          "components",
          Stream.of(type.getRecordComponents())
              .map(each -> name(each.getGenericType()) + " " + each.getName()));
    } else if (type.isSealed()) {
      addAll(
          type, "subtypes", Stream.of(type.getPermittedSubclasses()).map(Class::getName).sorted());
    }
  }

  private void addAll(Class<?> type, String what, Stream<String> cases) {
    facts.add("%s has exactly the %s %s".formatted(type.getName(), what, cases.toList()));
  }

  /** Includes the methods of supertypes that are not public, and so have no facts of their own. */
  private static Stream<Method> methods(Class<?> type) {
    return Stream.concat(
        Stream.of(type.getDeclaredMethods()),
        Stream.of(type.getMethods()).filter(each -> !isPublic(each.getDeclaringClass())));
  }

  private static boolean isPublic(Class<?> type) {
    return Modifier.isPublic(type.getModifiers())
        && !type.isAnonymousClass()
        && (type.getDeclaringClass() == null || isPublic(type.getDeclaringClass()));
  }

  private static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  private static boolean isExtensible(Class<?> type) {
    return !Modifier.isFinal(type.getModifiers())
        && !type.isSealed()
        && (type.isInterface()
            || Arrays.stream(type.getDeclaredConstructors())
                .anyMatch(each -> isVisible(each.getModifiers())));
  }

  private static boolean isOfObject(Method method) {
    return Arrays.stream(Object.class.getMethods())
        .anyMatch(each ->
            each.getName().equals(method.getName())
                && Arrays.equals(each.getParameterTypes(), method.getParameterTypes()));
  }

  private static Set<Class<?>> supertypes(Class<?> type) {
    Set<Class<?>> found = new LinkedHashSet<>();
    Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
        .filter(above -> above != Object.class)
        .forEach(above -> {
          found.add(above);
          found.addAll(supertypes(above));
        });
    return found;
  }

  private static String text(Field field) {
    boolean constant = Modifier.isStatic(field.getModifiers()) && !field.isEnumConstant();
    boolean written = Set.of(String.class, Duration.class).contains(field.getType());
    String value;
    try {
      value = constant && (written || field.getType().isPrimitive()) ? " = " + field.get(null) : "";
    } catch (IllegalAccessException e) {
      throw new AssertionError(e);
    }
    return modifiers(field.getModifiers())
        + name(field.getGenericType())
        + " "
        + field.getName()
        + value;
  }

  private static String text(Method method) {
    String variables =
        Stream.of(method.getTypeParameters())
            .map(PublicApi::declaration)
            .collect(Collectors.joining(", "));
    return modifiers(method)
        + (variables.isEmpty() ? "" : "<" + variables + "> ")
        + name(method.getGenericReturnType())
        + " "
        + method.getName()
        + signature(method);
  }

  private static String declaration(TypeVariable<?> variable) {
    return variable.getName() + " extends " + names(variable.getBounds(), " & ");
  }

  private static String signature(Executable member) {
    String thrown = names(member.getGenericExceptionTypes(), ", ");
    String parameters = names(member.getGenericParameterTypes(), ", ");
    return "("
        + (member.isVarArgs() ? parameters.replaceFirst("\\[]$", "...") : parameters)
        + ")"
        + (thrown.isEmpty() ? "" : " throws " + thrown);
  }

  private static String modifiers(Executable member) {
    return modifiers(member.getModifiers());
  }

  private static String modifiers(int modifiers) {
    int shown = Modifier.PROTECTED | Modifier.ABSTRACT | Modifier.STATIC | Modifier.FINAL;
    return (modifiers & shown) == 0 ? "" : Modifier.toString(modifiers & shown) + " ";
  }

  private static String names(Type[] types, String separator) {
    return Stream.of(types).map(PublicApi::name).collect(Collectors.joining(separator));
  }

  private static String name(Type type) {
    return type.getTypeName().replaceAll("\\bjava\\.(lang|util|time)\\.(?=[A-Z])", "");
  }
}
