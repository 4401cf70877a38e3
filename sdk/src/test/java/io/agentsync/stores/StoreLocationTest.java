package io.agentsync.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Contexts;
import io.agentsync.InternalAccess;
import io.agentsync.StoreLocation;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.internal.machine.PathSyntax;
import io.agentsync.journal.Location;
import io.agentsync.model.InvalidRequestException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Where the state is: said, else in the environment, else in the repository, else below the state's
 * home.
 */
class StoreLocationTest {

  private static final Optional<String> NOTHING = Optional.empty();
  private static final Path NO_REPOSITORY = Path.of("/");
  private static final Path HOME =
      Path.of(System.getProperty("user.home"), ".local", "state", "agent-sync");

  @Test
  void whatWasSaidComesBeforeTheEnvironment() {
    StoreLocation found =
        StoreLocation.find(Optional.of("said"), Map.of("AGENT_SYNC_STORE", "v"), NO_REPOSITORY);

    assertThat(found).isEqualTo(new StoreLocation("said", true));
  }

  @Test
  void theVariableComesBeforeTheDefault_andCountsAsGiven() {
    Map<String, String> both = Map.of("AGENT_SYNC_STORE", "v", "XDG_STATE_HOME", "/state");

    assertThat(StoreLocation.find(NOTHING, both, NO_REPOSITORY))
        .isEqualTo(new StoreLocation("v", true));
  }

  @Test
  void theDefaultIsBelowTheHomeOfStates_andIsNotGiven() {
    assertThat(StoreLocation.find(NOTHING, Map.of("XDG_STATE_HOME", "/state"), NO_REPOSITORY))
        .isEqualTo(new StoreLocation("/state/agent-sync", false));
    assertThat(StoreLocation.find(NOTHING, Map.of(), NO_REPOSITORY))
        .isEqualTo(new StoreLocation(HOME.toString(), false));
  }

  @Test
  void theHomeDirectoryIsThatOfTheShell(@TempDir Path home) throws IOException {
    Path store = Files.createDirectories(home.resolve(".local/state/agent-sync"));

    assertThat(StoreLocation.find(NOTHING, Map.of("HOME", home.toString()), NO_REPOSITORY))
        .isEqualTo(new StoreLocation(store.toString(), false));
  }

  @Test
  void aFreshHomeDoesNotGetTheStoreOfTheAccount(@TempDir Path home, @TempDir Path ofUser)
      throws IOException {
    Map<String, String> environment = Map.of("HOME", home.toString());
    Files.createDirectories(ofUser.resolve(".local/state/agent-sync/settings"));
    String before = System.setProperty("user.home", ofUser.toString());
    try {
      assertThat(StoreLocation.find(NOTHING, environment, NO_REPOSITORY).location())
          .isEqualTo(home.resolve(".local/state/agent-sync").toString());
    } finally {
      System.setProperty("user.home", before);
    }
  }

  @Test
  void withoutAHomeDirectoryThereIsNoDefaultStore_butAnyOther() {
    String before = System.setProperty("user.home", "?");
    try {
      StoreLocation none = StoreLocation.find(NOTHING, Map.of(), NO_REPOSITORY);
      assertThatThrownBy(() -> Location.read(none.location(), Map.of()))
          .isInstanceOf(InvalidRequestException.class)
          .hasMessageContainingAll(
              "home directory, but this user has none", "HOME", "AGENT_SYNC_STORE");
      assertThat(listCommand(Map.of())).isEqualTo("sync-diag --store /store list");
    } finally {
      System.setProperty("user.home", before);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "shared-state, true",
    "./a, true",
    "file:a, true",
    "/a, false",
    "file:/a, false",
    "memory://a, false"
  })
  void aRelativeLocationIsAnotherStoreInEachDirectory(String location, boolean relative) {
    assertThat(PathSyntax.ofPlatform().isRelativeLocation(location)).isEqualTo(relative);
  }

  @Test
  void commandsNameADirectoryByATextThatIsReadAsThatDirectory() {
    for (String name : List.of("/srv/a ", "/srv/a\n", "/srv/$a", "/srv/'a'", "/srv/ü b")) {
      String text = new StoreLocation(Location.of(Path.of(name)), true).absolute();
      assertThat(Location.read(text, Map.of()).address()).isEqualTo(name);
    }
  }

  @Test
  void whatIsBlankOrRelativeIsNotSaid() {
    Map<String, String> useless = Map.of("AGENT_SYNC_STORE", " ", "XDG_STATE_HOME", "relative");

    assertThat(StoreLocation.find(NOTHING, useless, NO_REPOSITORY))
        .isEqualTo(new StoreLocation(HOME.toString(), false));
  }

  @Test
  void aDefaultThatIsNoPathLeavesOtherStoresAlone() {
    Map<String, String> unnameable = Map.of("XDG_STATE_HOME", "/\0");

    assertThat(listCommand(unnameable)).isEqualTo("sync-diag --store /store list");
  }

  private static String listCommand(Map<String, String> environment) {
    SynchronizerBuilder settings =
        AgentSynchronizer.builder().store("/store").environment(environment);
    return Contexts.suggested(InternalAccess.workingDirectory(settings, NO_REPOSITORY), "list");
  }

  @Test
  void theLibraryFollowsTheRule_andCreatesNothing() {
    StoreLocation rule = StoreLocation.find(NOTHING, System.getenv(), Path.of(""));
    try (AgentSynchronizer sync = AgentSynchronizer.open();
        SynchronizedAgentRegistry registry = SynchronizedAgentRegistry.open()) {
      assertThat(sync.location()).isEqualTo(rule.location()).isEqualTo(registry.location());
      assertThat(registry.location()).endsWith("agent-sync");
    }
  }
}
