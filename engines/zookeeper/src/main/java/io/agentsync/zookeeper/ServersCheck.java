package io.agentsync.zookeeper;

import io.agentsync.model.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks each listed server, and the ensemble as a whole, from the responses to {@code srvr}. */
record ServersCheck(List<ServerStatus> servers) {

  private static final String SERVER = "server";
  private static final String ENSEMBLE = "ensemble";

  /** What a server is, by its answer. */
  enum Kind {
    SERVING,
    /** It is ZooKeeper, but {@code srvr} is not in its {@code 4lw.commands.whitelist}. */
    RESTRICTED,
    WITHOUT_MAJORITY,
    NOT_ZOOKEEPER,
    TLS_FAILED,
    UNREACHABLE
  }

  /**
   * The state of one server.
   *
   * @param host the server with its port
   * @param detail its version, or why there is none
   * @param mode {@code leader}, {@code follower}, {@code standalone} or the like, if it serves
   * @param tlsFailure why TLS has failed, if it has
   */
  record ServerStatus(
      String host,
      Kind kind,
      String detail,
      Optional<String> mode,
      Optional<TlsFailure> tlsFailure) {

    private static final Pattern VERSION =
        Pattern.compile("Zookeeper version: ([0-9][0-9.]*)", Pattern.CASE_INSENSITIVE);
    private static final Pattern MODE = Pattern.compile("(?m)^Mode: (\\S+)");
    private static final Pattern TOO_OLD = Pattern.compile("([0-2]|3\\.[0-5])(\\..*)?");

    private ServerStatus(String host, Kind kind, String detail, Optional<String> mode) {
      this(host, kind, detail, mode, Optional.empty());
    }

    /** Parses the answer to {@code srvr}. */
    static ServerStatus parse(String host, String answer) {
      Matcher version = VERSION.matcher(answer);
      Matcher mode = MODE.matcher(answer);
      if (version.find() && mode.find()) {
        return new ServerStatus(host, Kind.SERVING, version.group(1), Optional.of(mode.group(1)));
      }
      if (answer.contains("not in the whitelist")) {
        return new ServerStatus(host, Kind.RESTRICTED, "", Optional.empty());
      }
      return answer.contains("not currently serving")
          ? new ServerStatus(host, Kind.WITHOUT_MAJORITY, "", Optional.empty())
          : notZooKeeper(host, answer.isEmpty() ? "empty response" : "unrecognized response");
    }

    static ServerStatus notZooKeeper(String host, String reason) {
      return new ServerStatus(host, Kind.NOT_ZOOKEEPER, reason, Optional.empty());
    }

    static ServerStatus unreachable(String host, String reason) {
      return new ServerStatus(host, Kind.UNREACHABLE, reason, Optional.empty());
    }

    static ServerStatus tlsFailed(String host, TlsFailure failure) {
      return new ServerStatus(host, Kind.TLS_FAILED, "", Optional.empty(), Optional.of(failure));
    }

    private boolean hasMode(String wanted) {
      return mode.filter(wanted::equals).isPresent();
    }
  }

  List<Check> run() {
    List<Check> checks = new ArrayList<>();
    servers.forEach(server -> checks.add(check(server)));
    if (servers.stream().anyMatch(server -> server.kind() == Kind.SERVING)) {
      checks.add(checkEnsemble());
    }
    return checks;
  }

  private Check check(ServerStatus server) {
    String host = server.host();
    return switch (server.kind()) {
      case SERVING -> checkServing(server);
      case RESTRICTED ->
          Check.ok(
              SERVER,
              host
                  + " is ZooKeeper, but its version and mode are unknown because \"srvr\" is not in its 4lw.commands.whitelist");
      case WITHOUT_MAJORITY ->
          missing(
              host + " is ZooKeeper, but is not serving requests because it cannot reach a quorum",
              "start the other servers in the ensemble of %s, and check that they can reach each other"
                  .formatted(host));
      case NOT_ZOOKEEPER ->
          missing(
              "%s is reachable, but does not respond like a ZooKeeper server: %s"
                  .formatted(host, server.detail()),
              "check that %s is the client port, and that TLS is enabled on both sides or on neither"
                  .formatted(host));
      case TLS_FAILED -> {
        TlsFailure failure = server.tlsFailure().orElseThrow();
        yield missing(failure.found(), failure.remedy());
      }
      case UNREACHABLE ->
          missing(
              "%s is unreachable: %s".formatted(host, server.detail()),
              "check that the server at %s is running, and that no firewall is blocking it"
                  .formatted(host));
    };
  }

  private static Check checkServing(ServerStatus server) {
    String found =
        "%s is ZooKeeper %s, %s"
            .formatted(server.host(), server.detail(), server.mode().orElseThrow());
    if (ServerStatus.TOO_OLD.matcher(server.detail()).matches()) {
      return Check.problem(SERVER, found, "use ZooKeeper 3.6 or later");
    }
    return server.hasMode("read-only")
        ? Check.problem(
            SERVER,
            found,
            "start the other servers, because this one cannot accept writes without a quorum")
        : Check.ok(SERVER, found);
  }

  /** One missing server is only a warning while others serve. */
  private Check missing(String found, String remedy) {
    boolean othersServe =
        servers.stream()
            .anyMatch(other -> other.kind() == Kind.SERVING || other.kind() == Kind.RESTRICTED);
    return othersServe
        ? Check.warning(SERVER, found, remedy)
        : Check.problem(SERVER, found, remedy);
  }

  private Check checkEnsemble() {
    List<ServerStatus> leaders =
        servers.stream()
            .filter(server -> server.hasMode("standalone") || server.hasMode("leader"))
            .toList();
    if (leaders.size() > 1) {
      return Check.warning(
          ENSEMBLE,
          "%s each claim to be the leader: either they are aliases of one server, or they belong to separate ensembles with different data"
              .formatted(
                  leaders.stream().map(ServerStatus::host).collect(Collectors.joining(", "))),
          "list the servers of only one ensemble, and list each server once");
    }
    if (servers.stream().anyMatch(server -> server.hasMode("standalone"))) {
      return Check.warning(
          ENSEMBLE,
          "there is only a single server, so its data is not replicated and no sync point can complete while it is down",
          "use three servers in production");
    }
    long serving = servers.stream().filter(server -> server.kind() == Kind.SERVING).count();
    return Check.ok(
        ENSEMBLE,
        "%d of %d listed %s %s serving requests"
            .formatted(
                serving,
                servers.size(),
                servers.size() == 1 ? "server" : "servers",
                serving == 1 ? "is" : "are"));
  }
}
