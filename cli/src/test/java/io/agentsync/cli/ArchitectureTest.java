package io.agentsync.cli;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.conditions.ArchConditions.onlyDependOnClassesThat;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.agentsync.cli.text.JsonText;
import io.agentsync.internal.agent.StartedCommands;
import io.agentsync.internal.rerun.StageRerun;
import io.agentsync.internal.synchronizer.StoredGathers;
import io.agentsync.journal.Location;
import java.io.Reader;
import java.io.StringWriter;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.stream.Stream;

/** The boundaries between the packages of the tool. */
@AnalyzeClasses(packages = "io.agentsync", importOptions = DoNotIncludeTests.class)
@ArchTag("needs-time")
class ArchitectureTest {

  private static final DescribedPredicate<JavaClass> OF_THE_SDK =
      resideInAPackage("io.agentsync..")
          .and(DescribedPredicate.not(resideInAPackage("io.agentsync.cli..")));

  /** The packages that turn values into output. */
  private static final DescribedPredicate<JavaClass> RENDERING =
      resideInAnyPackage(
          "io.agentsync.cli.text",
          "io.agentsync.cli.render..",
          "io.agentsync.cli.html",
          "io.agentsync.cli.coding.mcp.answer");

  @ArchTest
  static void eachPackageUsesOnlyTheOnesBeforeIt(JavaClasses all) {
    String[] layers =
        Stream.of(
                "text",
                "render",
                "render.list",
                "render.diagnose",
                "render.registry",
                "render.jobs",
                "render.stats",
                "render.agent",
                "render.maintenance",
                "html",
                "monitor",
                "live",
                "invocation",
                "help",
                "digest",
                "origin",
                "runner",
                "changes",
                "coding.mcp.answer",
                "coding.setup",
                "coding.mcp",
                "command.agent",
                "command")
            .map("io.agentsync.cli."::concat)
            .toArray(String[]::new);
    for (int i = 1; i < layers.length; i++) {
      noClasses()
          .that()
          .resideInAnyPackage(Arrays.copyOf(layers, i))
          .should()
          .dependOnClassesThat()
          .resideInAPackage(layers[i])
          .check(all);
    }
  }

  @ArchTest
  static final ArchRule ONLY_THREE_SUBCOMMANDS_KNOW_CODING_CLIENTS =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.agentsync.cli.coding..")
          .and()
          .haveNameNotMatching(".*\\.command\\.(Mcp|Setup|Doctor)Command(\\$.*)?")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.agentsync.cli.coding..");

  @ArchTest
  static final ArchRule RENDER_SEES_VALUES_ONLY =
      classes()
          .that(RENDERING)
          .should(
              onlyDependOnClassesThat(
                  resideInAnyPackage(
                          "io.agentsync.model..",
                          "java.lang..",
                          "java.math",
                          "java.time",
                          "java.time.format",
                          "java.time.temporal",
                          "java.util",
                          "java.util.function",
                          "java.util.regex",
                          "java.util.stream",
                          "org.jline.utils",
                          "org.jspecify.annotations",
                          "tools.jackson..")
                      .or(equivalentTo(Reader.class))
                      .or(equivalentTo(StringWriter.class))
                      .or(RENDERING)));

  @ArchTest
  static final ArchRule THE_LIVE_VIEW_IS_MADE_OF_VALUES =
      classes()
          .that()
          .resideInAPackage("io.agentsync.cli.monitor")
          .should(
              onlyDependOnClassesThat(
                  resideInAnyPackage(
                          "io.agentsync.cli.monitor",
                          "io.agentsync.model..",
                          "java.lang..",
                          "java.time..",
                          "java.util",
                          "java.util.function",
                          "java.util.stream",
                          "org.jline.utils",
                          "org.jspecify.annotations")
                      .or(RENDERING)));

  @ArchTest
  static final ArchRule ONLY_THE_FULL_SCREEN_KNOWS_THE_TERMINAL_LIBRARY =
      noClasses()
          .that()
          .resideInAPackage("io.agentsync.cli..")
          .and()
          .haveNameNotMatching(
              ".*\\.(live\\.(TerminalScreen|Keyboard|SignalHandlers)|text\\.TextWidth)")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.jline..");

  @ArchTest
  static final ArchRule ONLY_COMMANDS_KNOW_THE_OPTION_LIBRARY =
      noClasses()
          .that(RENDERING)
          .or()
          .resideInAnyPackage(
              "io.agentsync.cli.monitor", "io.agentsync.cli.live", "io.agentsync.cli.coding.mcp")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("picocli..");

  @ArchTest
  static final ArchRule RENDER_HAS_NO_CLOCK =
      noClasses()
          .that(RENDERING)
          .or()
          .resideInAnyPackage("io.agentsync.cli.monitor")
          .should()
          .callMethod(Instant.class, "now")
          .orShould()
          .callMethod(System.class, "nanoTime")
          .orShould()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .callMethod(System.class, "getenv", String.class)
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(Clock.class);

  @ArchTest
  static final ArchRule ONLY_JSON_TEXT_AND_SETUP_KNOW_THE_JSON_LIBRARY =
      noClasses()
          .that()
          .resideInAPackage("io.agentsync.cli..")
          .and()
          .doNotBelongToAnyOf(JsonText.class)
          .and()
          .resideOutsideOfPackage("io.agentsync.cli.coding.setup")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("tools.jackson..");

  @ArchTest
  static final ArchRule THE_TOOL_USES_THE_PUBLIC_SDK_ONLY =
      noClasses()
          .that()
          .resideInAPackage("io.agentsync.cli..")
          .should()
          .dependOnClassesThat(
              OF_THE_SDK.and(
                  DescribedPredicate.not(
                      resideInAnyPackage(
                              "io.agentsync",
                              "io.agentsync.admin..",
                              "io.agentsync.model..",
                              "io.agentsync.internal.alert",
                              "io.agentsync.internal.command",
                              "io.agentsync.internal.delivery",
                              "io.agentsync.internal.location",
                              "io.agentsync.internal.machine",
                              "io.agentsync.internal.origin")
                          .or(type(StageRerun.class))
                          .or(type(StartedCommands.class))
                          .or(type(StoredGathers.class))
                          .or(type(Location.class)))));

  /** A {@code sync} whose command was killed has to end as if it had been killed too. */
  @ArchTest
  static final ArchRule ONLY_MAIN_ENDS_THE_JVM =
      noClasses()
          .that()
          .doNotHaveFullyQualifiedName(Main.class.getName())
          .and()
          .doNotHaveSimpleName("CommandWatch")
          .should()
          .callMethod(System.class, "exit", int.class)
          .orShould()
          .callMethod(Runtime.class, "exit", int.class)
          .orShould()
          .callMethod(Runtime.class, "halt", int.class);

  @ArchTest
  static final ArchRule STREAMS_ARE_HANDED_IN =
      noClasses()
          .that()
          .resideInAPackage("io.agentsync.cli..")
          .should()
          .accessField(System.class, "out")
          .orShould()
          .accessField(System.class, "err");

  @ArchTest
  static final ArchRule NO_CYCLES =
      slices().matching("(io.agentsync.cli..)").should().beFreeOfCycles();
}
