package io.agentsync.stores;

import static io.agentsync.testing.Installed.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Contexts;
import io.agentsync.InternalAccess;
import io.agentsync.StoreLocation;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.internal.location.GitRepository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store of a Git repository, in repositories that git has made. */
@Tag("needs-time")
class RepositoryStoreTest {

  private static final Map<String, String> ENVIRONMENT = Map.of("XDG_STATE_HOME", "/state");
  private static final String OF_THE_USER = "/state/agent-sync";

  @TempDir private Path temporary;
  private Path directory;
  private Path project;

  @BeforeEach
  void createRepository() throws Exception {
    assumeInstalled("git");
    directory = temporary.toRealPath();
    project = repository("project");
  }

  @Test
  void aRepositoryWithoutStoreUsesThatOfTheUser() {
    assertThat(GitRepository.store(project)).contains(project.resolve(".git/agent-sync"));
    assertThat(found(project)).isEqualTo(new StoreLocation(OF_THE_USER, false));
  }

  @Test
  void theStoreIsFoundFromEveryDirectoryOfTheRepository() throws Exception {
    String store = createStore(project);
    Path below = Files.createDirectories(project.resolve("src/main"));

    assertThat(found(project)).isEqualTo(new StoreLocation(store, false));
    assertThat(found(below).location()).isEqualTo(store);
    assertThat(found(project.resolve(".git")).location()).isEqualTo(store);
  }

  @Test
  void theVariableComesBeforeTheRepository() throws Exception {
    createStore(project);

    assertThat(StoreLocation.find(Optional.empty(), Map.of("AGENT_SYNC_STORE", "/named"), project))
        .isEqualTo(new StoreLocation("/named", true));
  }

  @Test
  void worktreesOfOneRepositoryShareItsStore() throws Exception {
    String store = createStore(project);
    git(project, "worktree", "add", "-q", "../worktree");
    git(project, "-c", "worktree.useRelativePaths=true", "worktree", "add", "-q", "../relative");
    git(directory, "clone", "-q", "--bare", "project", "bare");
    git(directory.resolve("bare"), "worktree", "add", "-q", "../of-bare");

    assertThat(found(directory.resolve("worktree")).location()).isEqualTo(store);
    assertThat(found(directory.resolve("relative")).location()).isEqualTo(store);
    assertThat(GitRepository.store(directory.resolve("of-bare")))
        .contains(directory.resolve("bare/agent-sync"));
  }

  @Test
  void aSubmoduleIsARepositoryOfItsOwn() throws Exception {
    createStore(project);
    repository("library");
    git(project, "-c", "protocol.file.allow=always", "submodule", "add", "-q", "../library");
    Path submodule = project.resolve("library");

    assertThat(GitRepository.store(submodule))
        .contains(project.resolve(".git/modules/library/agent-sync"));
    assertThat(found(submodule).location()).isEqualTo(OF_THE_USER);
  }

  @Test
  void twoRepositoriesHaveTwoStores_alsoIfOneIsInsideTheOther() throws Exception {
    String store = createStore(project);
    Path inner = repository("project/inner");
    assertThat(found(inner).location()).isEqualTo(OF_THE_USER);

    assertThat(createStore(inner)).isNotEqualTo(store);
    assertThat(found(inner).location()).isEqualTo(inner + "/.git/agent-sync");
  }

  @Test
  void aDirectoryWithoutRepositoryHasNoStore() throws Exception {
    Path plain = Files.createDirectories(directory.resolve("plain/.git/agent-sync"));
    Path broken = Files.createDirectory(directory.resolve("broken"));
    Files.writeString(broken.resolve(".git"), "gitdir: ../gone\n");

    assertThat(GitRepository.store(plain)).isEmpty();
    assertThat(GitRepository.store(broken)).isEmpty();
    assertThat(found(plain).location()).isEqualTo(OF_THE_USER);
  }

  @Test
  void commandsOmitTheStoreOfTheRepositoryInsideIt_andNameItElsewhere() throws Exception {
    String store = createStore(project);

    assertThat(forceCommand(store, project)).isEqualTo("sync-diag force p");
    assertThat(forceCommand(store, directory))
        .isEqualTo("sync-diag --store %s force p".formatted(store));
  }

  private static String forceCommand(String store, Path workingDirectory) {
    SynchronizerBuilder settings =
        AgentSynchronizer.builder().store(store).environment(ENVIRONMENT);
    return Contexts.suggested(
        InternalAccess.workingDirectory(settings, workingDirectory), "force", "p");
  }

  private static StoreLocation found(Path workingDirectory) {
    return StoreLocation.find(Optional.empty(), ENVIRONMENT, workingDirectory);
  }

  private static String createStore(Path repository) throws IOException {
    Path store = GitRepository.store(repository).orElseThrow();
    return Files.createDirectory(store).toString();
  }

  private Path repository(String name) throws Exception {
    Path created = directory.resolve(name);
    git(directory, "init", "-q", name);
    git(created, "commit", "-q", "--allow-empty", "-m", "first");
    return created;
  }

  private static void git(Path where, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("git"));
    command.addAll(List.of("-c", "user.name=a", "-c", "user.email=a@example.org"));
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command).directory(where.toFile()).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
  }
}
