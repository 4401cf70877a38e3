package io.agentsync.cli.testing;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** The names of all tests, read from the sources of all modules. */
public final class TestSources {

  private static final Set<String> RUNS =
      Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "TestTemplate");

  private static final Pattern TEST_CLASS = Pattern.compile(".*(Test|IT|Contract)");
  private static final Pattern TAG = Pattern.compile("@Tag\\(\"(.+?)\"\\)");

  private TestSources() {}

  /** Returns {@code Class.method} of every test, with duplicates. */
  public static List<String> tests() {
    return withTags().stream().map(Found::name).toList();
  }

  /**
   * One test, including what it inherits from the annotations on its class.
   *
   * @param needsProperty whether a system property has to turn it on
   */
  public record Found(String name, Set<String> tags, boolean needsProperty) {}

  public static List<Found> withTags() {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    List<Found> found = new ArrayList<>();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      JavacTask task =
          (JavacTask)
              compiler.getTask(
                  null,
                  files,
                  null,
                  List.of("-proc:none"),
                  null,
                  files.getJavaFileObjectsFromPaths(sources()));
      for (CompilationUnitTree unit : task.parse()) {
        unit.accept(new Finder(found), null);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return found;
  }

  /** Returns the directory of each module, relative to the checkout. */
  public static String[] modules() throws IOException {
    return Pattern.compile("<module>(.+)</module>")
        .matcher(Files.readString(Page.ROOT.resolve("pom.xml")))
        .results()
        .map(module -> module.group(1))
        .toArray(String[]::new);
  }

  private static List<Path> sources() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String module : modules()) {
      for (Path tests : roots(Page.ROOT.resolve(module)).filter(Files::exists).toList()) {
        try (Stream<Path> files = Files.walk(tests)) {
          files.filter(TestSources::isNamedLikeATest).forEach(sources::add);
        }
      }
    }
    return sources;
  }

  private static boolean isNamedLikeATest(Path file) {
    String name = file.getFileName().toString();
    return name.endsWith(".java") && TEST_CLASS.matcher(name.replace(".java", "")).matches();
  }

  private static Stream<Path> roots(Path module) {
    Path main = module.resolve("src/main/java");
    Path tests = module.resolve("src/test/java");
    return module.endsWith("testkit") ? Stream.of(main, tests) : Stream.of(tests);
  }

  /**
   * Surefire takes a class for a test by its name; one that is abstract or disabled does not run. A
   * contract of the test kit runs on each engine.
   */
  private static final class Finder extends TreeScanner<@Nullable Void, @Nullable Void> {
    private final List<Found> found;
    private @Nullable ClassTree within;

    Finder(List<Found> found) {
      this.found = found;
    }

    @Override
    public @Nullable Void visitClass(ClassTree type, @Nullable Void none) {
      ClassTree outer = within;
      String name = type.getSimpleName().toString();
      boolean runs =
          outer == null
              && TEST_CLASS.matcher(name).matches()
              && !type.getModifiers().getFlags().contains(Modifier.ABSTRACT)
              && !annotated(type.getModifiers(), Set.of("Disabled"));
      if (runs) {
        within = type;
        super.visitClass(type, null);
        within = outer;
      }
      return null;
    }

    @Override
    public @Nullable Void visitMethod(MethodTree method, @Nullable Void none) {
      ModifiersTree modifiers = method.getModifiers();
      if (within != null
          && annotated(modifiers, RUNS)
          && !annotated(modifiers, Set.of("Disabled"))) {
        String annotations = within.getModifiers() + " " + modifiers;
        found.add(
            new Found(
                within.getSimpleName() + "." + method.getName(),
                TAG.matcher(annotations)
                    .results()
                    .map(it -> it.group(1))
                    .collect(Collectors.toSet()),
                annotations.contains("@EnabledIfSystemProperty")));
      }
      return null;
    }

    private static boolean annotated(ModifiersTree modifiers, Set<String> names) {
      return modifiers.getAnnotations().stream()
          .anyMatch(each -> names.contains(each.getAnnotationType().toString()));
    }
  }
}
