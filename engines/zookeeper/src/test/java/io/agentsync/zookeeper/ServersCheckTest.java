package io.agentsync.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.Check;
import io.agentsync.model.Check.Grade;
import io.agentsync.zookeeper.ServersCheck.ServerStatus;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks of the answers that servers give to {@code srvr}. */
class ServersCheckTest {

  private static final String ANSWER =
      """
      Zookeeper version: %s-abc, built on 2026-02-11 20:06 UTC
      Latency min/avg/max: 0/0.0/0
      Mode: %s
      Node count: 5
      """;

  private static ServerStatus serves(String host, String version, String mode) {
    return ServerStatus.parse(host, ANSWER.formatted(version, mode));
  }

  private static List<Check> check(ServerStatus... servers) {
    return new ServersCheck(List.of(servers)).run();
  }

  private static Stream<Grade> grades(List<Check> checks) {
    return checks.stream().map(Check::grade);
  }

  @Test
  void aServingEnsembleIsFine() {
    List<Check> found =
        check(
            serves("a:1", "3.9.6", "leader"),
            serves("b:1", "3.9.6", "follower"),
            serves("c:1", "3.8.4", "follower"));
    assertThat(grades(found)).containsOnly(Grade.OK);
    assertThat(found.get(0).found()).isEqualTo("a:1 is ZooKeeper 3.9.6, leader");
    assertThat(found.get(3).found()).isEqualTo("3 of 3 listed servers are serving requests");
  }

  @Test
  void aMissingServerIsAWarning_andAProblemIfNoneServes() {
    ServerStatus missing = ServerStatus.unreachable("b:1", "Connection refused");
    assertThat(grades(check(serves("a:1", "3.9.6", "leader"), missing)))
        .containsExactly(Grade.OK, Grade.WARNING, Grade.OK);
    assertThat(grades(check(missing))).containsExactly(Grade.PROBLEM);
    assertThat(check(missing).get(0).found()).isEqualTo("b:1 is unreachable: Connection refused");
  }

  @Test
  void aServerWithoutMajorityIsAProblem() {
    ServerStatus withoutMajority =
        ServerStatus.parse("a:1", "This ZooKeeper instance is not currently serving requests\n");
    assertThat(check(withoutMajority).get(0).found()).contains("cannot reach a quorum");
    List<Check> readOnly = check(serves("a:1", "3.9.6", "read-only"));
    assertThat(readOnly.get(0).grade()).isEqualTo(Grade.PROBLEM);
  }

  @Test
  void aServerThatRestrictsCommandsIsFine() {
    Check check =
        check(
                ServerStatus.parse(
                    "a:1", "srvr is not executed because it is not in the whitelist.\n"))
            .get(0);
    assertThat(check.grade()).isEqualTo(Grade.OK);
    assertThat(check.found()).contains("a:1 is ZooKeeper", "4lw.commands.whitelist");
  }

  @Test
  void twoLeadersAreAWarning() {
    List<Check> found =
        check(serves("a:1", "3.9.6", "standalone"), serves("b:1", "3.9.6", "standalone"));
    assertThat(found.get(2).grade()).isEqualTo(Grade.WARNING);
    assertThat(found.get(2).found()).startsWith("a:1, b:1 each claim to be the leader");
  }

  @Test
  void aServerOlderThanVersion36IsAProblem() {
    assertThat(check(serves("a:1", "3.5.10", "leader")).get(0).grade()).isEqualTo(Grade.PROBLEM);
    assertThat(check(serves("a:1", "3.10.0", "leader")).get(0).grade()).isEqualTo(Grade.OK);
    assertThat(check(serves("a:1", "3.6.0", "leader")).get(0).grade()).isEqualTo(Grade.OK);
  }

  @Test
  void anUnknownAnswerIsNotFromZooKeeper() {
    assertThat(check(ServerStatus.parse("a:1", "HTTP/1.1 400 Bad Request")).get(0).found())
        .contains("does not respond like a ZooKeeper server");
    assertThat(check(ServerStatus.parse("a:1", "")).get(0).found()).contains("empty response");
  }
}
