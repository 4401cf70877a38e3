package io.agentsync.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.assertj.core.api.Assumptions.assumeThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

@Tag("needs-special-program")
class ContenderTest {

  private static final Path CHECKOUT = Path.of("..");
  private static final Duration MOMENT = Duration.ofMillis(50);
  private static final Set<PeerKind> NEED_INSTALLED_PROGRAMS =
      Set.of(
          PeerKind.REDIS, PeerKind.C_BARRIER, PeerKind.POLLING, PeerKind.AGENT_SYNC_ON_POSTGRESQL);

  @TempDir Path directory;
  @TempDir Path home;

  /** Leaves out the tool's jar, which may be out of date, or half written by a parallel build. */
  @BeforeEach
  void linkToTheCheckout() throws IOException {
    for (String part : List.of("benchmark", "scripts")) {
      Files.createSymbolicLink(home.resolve(part), CHECKOUT.resolve(part).toRealPath());
    }
  }

  @ParameterizedTest
  @EnumSource(mode = Mode.MATCH_NONE, names = "AGENT_SYNC_ON.*_ZOOKEEPER")
  void agentsOfEachKindMeetAcrossProcesses(PeerKind kind) throws IOException {
    if (kind == PeerKind.CURATOR || kind == PeerKind.DURABLE_CURATOR) {
      assumeThat(CHECKOUT.resolve("engines/zookeeper/target/server-class-path.txt")).exists();
    }
    List<String> flags = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
    int processes = kind == PeerKind.CYCLIC_BARRIER ? 1 : 2;
    try (Contender contender =
        new Contender("c", kind, home, new Contender.Setup(directory, directory))) {
      if (NEED_INSTALLED_PROGRAMS.contains(kind)) {
        assumeThatCode(() -> contender.start(4, processes, flags)).doesNotThrowAnyException();
      } else {
        contender.start(4, processes, flags);
      }

      assertThat(contender.measure("rounds", MOMENT)).isPositive();
      assertThat(contender.measure("wakeups", MOMENT)).isPositive();
    }
  }
}
