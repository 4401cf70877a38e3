package io.agentsync;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.text.Secrets;
import io.agentsync.model.text.ShellWord;
import java.io.File;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.stream.Stream;

/** Holds the dependencies between the packages of the SDK, and what none of them may use. */
@AnalyzeClasses(packages = "io.agentsync", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("needs-time")
class ArchitectureTest {

  private static final String API = "io.agentsync";
  private static final String ADMIN = "io.agentsync.admin..";
  private static final DescribedPredicate<JavaClass> OBSERVER = belongToAnyOf(WaitObserver.class);
  private static final String[] MACHINERY = {
    "rerun", "delivery", "command", "synchronizer", "barrier", "lead", "agent", "job"
  };
  private static final String MODEL = "io.agentsync.model..";
  private static final String SPI = "io.agentsync.journal";
  private static final String ROOT = "io.agentsync.internal.";
  private static final String SYNCPOINT = ROOT + "syncpoint..";
  private static final String STATE = ROOT + "state..";
  private static final String REGISTRY = ROOT + "registry..";
  private static final String DEADLOCK = ROOT + "deadlock..";
  private static final String DIAGNOSIS = ROOT + "diagnosis..";
  private static final String HISTORY = ROOT + "history..";
  private static final String JUDGE = ROOT + "judge..";
  private static final String ALERT = ROOT + "alert..";
  private static final String VIEW = ROOT + "view..";
  private static final String CODEC = ROOT + "codec..";
  private static final String FOLLOW = ROOT + "follow..";
  private static final String EVIDENCE = ROOT + "evidence..";
  private static final String SESSION = ROOT + "session..";
  private static final String INSPECT = ROOT + "inspect..";
  private static final String DIRECTORY = ROOT + "directory..";
  private static final String MEMORY = ROOT + "memory..";
  private static final String THREAD = ROOT + "thread..";
  private static final String ENGINE = ROOT + "engine..";
  private static final String MACHINE = ROOT + "machine..";
  private static final String LOCATION = ROOT + "location..";
  private static final String ORIGIN = ROOT + "origin..";
  private static final String[] PURE = {
    MODEL, STATE, SYNCPOINT, REGISTRY, DEADLOCK, DIAGNOSIS, HISTORY, JUDGE, ALERT
  };
  private static final String[] VALUES = {
    "java.lang..",
    "java.util",
    "java.util.function",
    "java.util.stream",
    "java.util.regex",
    "java.time..",
    "org.jspecify.."
  };

  @ArchTest static final ArchRule modelDependsOnNothing = pure(MODEL);

  @ArchTest static final ArchRule alertsDependOnModel = pure(ALERT, MODEL);

  @ArchTest static final ArchRule stateDependsOnModel = pure(STATE, MODEL);

  @ArchTest static final ArchRule syncpointDependsOnModel = pure(SYNCPOINT, STATE, MODEL);

  @ArchTest static final ArchRule registryDependsOnModel = pure(REGISTRY, STATE, MODEL);

  @ArchTest
  static final ArchRule deadlockDependsOnSyncPoints = pure(DEADLOCK, SYNCPOINT, STATE, MODEL);

  @ArchTest static final ArchRule diagnosisDependsOnPurePackages = pure(DIAGNOSIS, PURE);

  @ArchTest static final ArchRule historyDependsOnPurePackages = pure(HISTORY, PURE);

  @ArchTest static final ArchRule theJudgeDependsOnPurePackages = pure(JUDGE, PURE);

  /**
   * {@code Endings} decides how an agent has ended. The cleanup of agents only asks whether one may
   * still run.
   */
  @ArchTest
  static final ArchRule reportsDoNotInterpretTheStatusError =
      noClasses()
          .that()
          .resideInAnyPackage(INSPECT, JUDGE)
          .and()
          .doNotHaveSimpleName("AgentCleanup")
          .should()
          .accessField(AgentStatus.class, "ERROR");

  @ArchTest
  static void theDiagnosisHasLayers(JavaClasses all) {
    checkLayers(
        all,
        "diagnosis.reason",
        "diagnosis.facts",
        "diagnosis.text",
        "diagnosis.rules",
        "diagnosis");
  }

  /**
   * A rule gets its records from {@code MissingAgent}, or asks its {@code Past} for outdated ones.
   */
  @ArchTest
  static final ArchRule theRulesSeeOnlyThePresent =
      noClasses()
          .that()
          .resideInAPackage(ROOT + "diagnosis.rules")
          .and()
          .haveNameNotMatching(".*\\.(Present|Past|MissingAgent)")
          .should()
          .accessTargetWhere(uses("Present", "hasStartedSince|wasRunningAt|includes"))
          .orShould()
          .accessTargetWhere(uses("MissingAgent", "lastSeenIndex"))
          .orShould()
          .accessTargetWhere(uses("Facts", "mismatches"))
          .orShould()
          .accessTargetWhere(uses("Registry", "agent|end|exits|firstRegistration"))
          .orShould()
          .accessTargetWhere(uses("Registration", "since"));

  @ArchTest
  static void aSessionHasLayers(JavaClasses all) {
    checkLayers(
        all,
        "view",
        "follow",
        "session.context",
        "session.agents",
        "session.watch",
        "session.worker",
        "session");
  }

  @ArchTest
  static void theMachineryHasLayers(JavaClasses all) {
    checkLayers(all, MACHINERY);
  }

  @ArchTest
  static final ArchRule theMachineryIsAboveAllOtherInternalPackages =
      noClasses()
          .that()
          .resideInAPackage(ROOT + ".")
          .and()
          .resideOutsideOfPackages(inRoot(MACHINERY))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(inRoot(MACHINERY));

  /** The code that runs a user's agents and jobs must not stand on the operator's reports. */
  @ArchTest
  static final ArchRule theMachineryDoesNotUseInspect =
      noClasses()
          .that()
          .resideInAnyPackage(inRoot(MACHINERY))
          .should()
          .dependOnClassesThat(in(INSPECT));

  @ArchTest
  static final ArchRule internalPackagesDoNotUseTheApi =
      noClasses()
          .that()
          .resideInAPackage(ROOT + ".")
          .should()
          .dependOnClassesThat(resideInAnyPackage(API, ADMIN).and(not(OBSERVER)));

  /** The listeners poll the reports of admin. */
  @ArchTest
  static final ArchRule theApiPackageHoldsTheApi =
      classes()
          .that()
          .resideInAPackage(API)
          .and()
          .areTopLevelClasses()
          .and()
          .haveNameNotMatching(".*\\.(ListenerThread|PolledRuns|package-info)")
          .should()
          .bePublic();

  @ArchTest
  static final ArchRule aSessionHasOneTicker =
      noClasses()
          .that()
          .resideInAPackage(SESSION)
          .and()
          .doNotHaveSimpleName("Ticker")
          .should()
          .accessTargetWhere(reads("nanoTime", "java.lang"));

  @ArchTest
  static final ArchRule purePackagesHaveNoClockThreadOrRandomness =
      noClasses()
          .that()
          .resideInAnyPackage(PURE)
          .should()
          .accessTargetWhere(reads("now", "java.time.."))
          .orShould()
          .accessTargetWhere(reads("systemUTC|systemDefaultZone|system", "java.time.."))
          .orShould()
          .accessTargetWhere(reads("nanoTime|currentTimeMillis", "java.lang"))
          .orShould()
          // The environment is a constant of the process, and masking decides no outcome.
          .accessTargetWhere(
              reads("getenv", "java.lang")
                  .and(not(JavaAccess.Predicates.originOwner(type(Secrets.class)))))
          .orShould()
          .accessTargetWhere(
              reads("getProperty", "java.lang")
                  .and(not(JavaAccess.Predicates.originOwner(type(ShellWord.class)))))
          .orShould()
          .accessTargetWhere(reads("randomUUID|random|shuffle|parallel.*", "java.."))
          .orShould()
          .dependOnClassesThat(
              type(Thread.class)
                  .or(type(ProcessHandle.class))
                  .or(type(Process.class))
                  .or(type(Runtime.class))
                  .or(type(Random.class))
                  .or(type(SplittableRandom.class))
                  .or(type(Timer.class)));

  @ArchTest
  static final ArchRule onlyStoredReasonsInterpretsTheFactsOfACause =
      noClasses()
          .that()
          .resideOutsideOfPackage(CODEC)
          .and()
          .haveNameNotMatching(".*\\.(StoredReasons|FactReader|FactWriter|CauseFacts)(\\$.*)?")
          .should()
          .dependOnClassesThat(type(CauseFacts.Fact.class));

  @ArchTest
  static final ArchRule onlyTheCodecUsesTheJsonLibrary =
      noClasses()
          .that()
          .resideOutsideOfPackage(CODEC)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("tools.jackson..", "com.fasterxml.jackson..");

  @ArchTest
  static final ArchRule codecDependsOnPurePackages =
      noClasses()
          .that()
          .resideInAPackage(CODEC)
          .should()
          .dependOnClassesThat(ours(not(resideInAnyPackage(PURE).or(resideInAPackage(CODEC)))));

  @ArchTest
  static final ArchRule enginesDependOnTheSpiOnly =
      noClasses()
          .that()
          .resideInAnyPackage(DIRECTORY, MEMORY, ENGINE)
          .should()
          .dependOnClassesThat(
              ours(
                  not(resideInAnyPackage(DIRECTORY, MEMORY, SPI, MODEL, THREAD, ENGINE, MACHINE))));

  @ArchTest
  static final ArchRule threadsDependOnNothing =
      noClasses()
          .that()
          .resideInAPackage(THREAD)
          .should()
          .dependOnClassesThat(ours(not(in(THREAD))));

  @ArchTest
  static final ArchRule directoryDoesNotDependOnMemory =
      noClasses().that().resideInAPackage(DIRECTORY).should().dependOnClassesThat(in(MEMORY));

  @ArchTest
  static final ArchRule memoryDoesNotDependOnDirectory =
      noClasses().that().resideInAPackage(MEMORY).should().dependOnClassesThat(in(DIRECTORY));

  @ArchTest
  static final ArchRule noOtherPackageDependsOnAnEngine =
      noClasses()
          .that()
          .resideOutsideOfPackages(DIRECTORY, MEMORY)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(DIRECTORY, MEMORY);

  @ArchTest
  static final ArchRule theSpiAndLocationsDependOnModelAndMachineOnly =
      noClasses()
          .that()
          .resideInAnyPackage(SPI, LOCATION)
          .should()
          .dependOnClassesThat(ours(not(resideInAnyPackage(SPI, LOCATION, MODEL, MACHINE))));

  @ArchTest
  static final ArchRule participatingDoesNotDependOnObserving =
      noClasses().that().resideInAPackage(SESSION).should().dependOnClassesThat(in(INSPECT));

  @ArchTest
  static final ArchRule readersOfJournalsDependOnNeither =
      noClasses()
          .that()
          .resideInAnyPackage(VIEW, FOLLOW, EVIDENCE)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(SESSION, INSPECT);

  @ArchTest
  static final ArchRule readersOfJournalsDoNotDiagnose =
      noClasses()
          .that()
          .resideInAnyPackage(VIEW, FOLLOW)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(EVIDENCE, DIAGNOSIS, HISTORY);

  @ArchTest
  static final ArchRule onlyTheDirectoryEngineTouchesFiles =
      noClasses()
          .that()
          .resideOutsideOfPackage(DIRECTORY)
          .and()
          // The JVM writes its list of all threads only to a file.
          .doNotHaveSimpleName("FullDump")
          .should()
          .accessTargetWhere(writesFiles().or(usesLegacyFiles()))
          .orShould()
          .dependOnClassesThat()
          .haveNameMatching(
              "java\\.io\\.(FileOutputStream|FileWriter|RandomAccessFile|PrintWriter)"
                  + "|java\\.nio\\.channels\\..*");

  @ArchTest
  static final ArchRule noCodeSleeps =
      noClasses().should().accessTargetWhere(reads("sleep", "java.."));

  @ArchTest
  static final ArchRule noCodePrintsOrExits =
      noClasses()
          .should()
          .accessField(System.class, "out")
          .orShould()
          .accessField(System.class, "err")
          .orShould()
          .accessTargetWhere(reads("printStackTrace|exit|halt", "java.lang"));

  @ArchTest
  static final ArchRule packagesHaveNoCycles =
      slices()
          .matching("(io.agentsync..)")
          .should()
          .beFreeOfCycles()
          .ignoreDependency(resideInAPackage(ROOT + "synchronizer"), OBSERVER);

  @ArchTest
  static final ArchRule onlyTheEngineOfADirectoryIsPublic =
      classes()
          .that()
          .resideInAPackage(DIRECTORY)
          .and()
          .doNotHaveSimpleName("DirectoryEngine")
          .should()
          .notBePublic();

  /** Checks that each package uses none of the packages after it. */
  private static void checkLayers(JavaClasses all, String... names) {
    String[] layers = inRoot(names);
    for (int i = 1; i < layers.length; i++) {
      noClasses()
          .that()
          .resideInAnyPackage(Arrays.copyOf(layers, i))
          .should()
          .dependOnClassesThat(in(layers[i]))
          .check(all);
    }
  }

  private static String[] inRoot(String... names) {
    return Stream.of(names).map(ROOT::concat).toArray(String[]::new);
  }

  private static ArchRule pure(String checked, String... known) {
    String[] allowed = Stream.concat(Stream.of(checked), Stream.of(known)).toArray(String[]::new);
    return noClasses()
        .that()
        .resideInAPackage(checked)
        .should()
        .dependOnClassesThat(
            describe(
                "are neither values nor in " + String.join(", ", allowed),
                type ->
                    !type.getBaseComponentType().isPrimitive()
                        && !resideInAnyPackage(allowed)
                            .or(resideInAnyPackage(VALUES))
                            .or(belongToAnyOf(URLEncoder.class, StandardCharsets.class))
                            .or(serialVersion())
                            .test(type.getBaseComponentType())));
  }

  /** What every enum and exception comes with, and hidden methods of records. */
  private static DescribedPredicate<JavaClass> serialVersion() {
    return describe("serializable", type -> type.getName().equals("java.io.Serializable"));
  }

  private static DescribedPredicate<JavaClass> in(String name) {
    return resideInAPackage(name);
  }

  private static DescribedPredicate<JavaClass> ours(DescribedPredicate<JavaClass> which) {
    return resideInAPackage("io.agentsync..").and(which);
  }

  private static DescribedPredicate<JavaAccess<?>> reads(String names, String owners) {
    return describe(
        "calls of %s in %s".formatted(names, owners),
        access ->
            access.getTarget().getName().matches(names)
                && resideInAPackage(owners).test(access.getTargetOwner()));
  }

  private static DescribedPredicate<JavaAccess<?>> uses(String owner, String names) {
    return describe(
        "calls of %s in %s".formatted(names, owner),
        access ->
            access.getTargetOwner().getSimpleName().equals(owner)
                && access.getTarget().getName().matches(names));
  }

  private static DescribedPredicate<JavaAccess<?>> writesFiles() {
    return describe(
        "anything of Files but reading a text, a link or an input, or asking about the machine",
        access ->
            access.getTargetOwner().isEquivalentTo(Files.class)
                && !mayUse(access.getOriginOwner(), access.getTarget().getName()));
  }

  private static boolean mayUse(JavaClass user, String method) {
    // Without /proc, only a new file shows which user this process runs as.
    boolean findsOwner =
        user.getSimpleName().equals("ProcessOwner") && method.matches("createTempFile|delete");
    boolean asks = method.matches("newDirectoryStream|readAllBytes|exists|getOwner|getAttribute");
    boolean readsInput =
        method.matches(
            "newInputStream|readAttributes|size|isRegularFile|isReadable|isExecutable|getFileStore");
    return method.matches("readString|readSymbolicLink")
        || (in(ORIGIN).test(user) && readsInput)
        || (in(MACHINE).test(user) && (asks || findsOwner));
  }

  private static DescribedPredicate<JavaAccess<?>> usesLegacyFiles() {
    return describe(
        "anything of File but its separator and its path",
        access ->
            access.getTargetOwner().isEquivalentTo(File.class)
                && !access.getTarget().getName().matches("separator|toPath"));
  }
}
