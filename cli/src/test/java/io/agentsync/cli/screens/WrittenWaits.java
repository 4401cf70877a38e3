package io.agentsync.cli.screens;

import io.agentsync.cli.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Writes the records of sync points and its agents from steps such as {@code 0 a; 5 b; 9 c}. Each
 * step begins with its second. A name alone is an arrival, and {@code a2} is the agent {@code a} in
 * its second process. The timeout is a minute.
 *
 * <p>Words after an arrival describe its caller: {@code arrive} (without a session), {@code
 * blocking}, {@code script}, {@code background}, {@code t7} for a thread, and {@code got:2-9:7} if
 * thread 7 was blocked from 2 to 9 seconds after the agent's previous arrival in the steps.
 */
final class WrittenWaits {
  private static final Instant START = Instant.parse("2025-03-03T01:00:00Z");

  private final Path store;
  private final Map<String, String> claims = new HashMap<>();
  private final Map<String, String> registrations = new HashMap<>();
  private final Map<String, String> lastArrivals = new HashMap<>();
  private final Set<String> excused = new HashSet<>();
  private String id = "p";
  private Set<String> team = new TreeSet<>(List.of("a", "b", "c"));
  private int quorum;
  private String ofArrivals = "";
  private final Map<String, Integer> generations = new HashMap<>();
  private String nonce = "";
  private Instant now = START;
  private int records;

  WrittenWaits(Path store) throws IOException {
    this.store = store;
    var _ = new PastWaits(store);
  }

  Tool tool() {
    return Tool.on(store).at(now);
  }

  WrittenWaits play(String steps) throws IOException {
    for (String step : steps.split("; ", -1)) {
      List<String> words = List.of(step.strip().split(" ", -1));
      if (Character.isDigit(step.strip().charAt(0))) {
        now = START.plusMillis(Math.round(1_000 * Double.parseDouble(words.get(0))));
        act(words.get(1), words.subList(2, words.size()));
      } else {
        set(words.get(0), words.subList(1, words.size()));
      }
    }
    return this;
  }

  private void set(String what, List<String> values) {
    switch (what) {
      case "at" -> moveTo(values.get(0));
      case "team" -> team = new TreeSet<>(values);
      case "quorum" -> quorum = Integer.parseInt(values.get(0));
      case "atLeast" -> ofArrivals = ",'atLeast':" + values.get(0);
      case "phases" ->
          ofArrivals = ",'member':{'phases':['%s']}".formatted(String.join("','", values));
      default -> throw new IllegalArgumentException(what);
    }
  }

  private void act(String verb, List<String> names) throws IOException {
    String first = names.isEmpty() ? "" : names.get(0);
    switch (verb) {
      case "now" -> {}
      case "withdraw" -> withdraw(first, "");
      case "supersede" -> withdraw(first, ",'because':{'kind':'restart'}");
      case "excuse" -> {
        write("excuse", ",'nonce':'%s','agent':'%s','actor':'me'".formatted(nonce, first));
        excused.add(first);
        endIfComplete();
      }
      case "force" -> end("force", ",'actor':'me'");
      case "abort" -> end("abort", ",'actor':'me'");
      case "minimum" -> end("force", ",'actor':'agent-sync','deadline':'spec:" + nonce + "'");
      case "timeout" -> end("timeout", ",'deadline':'spec:" + nonce + "'" + cause(names));
      case "lost" -> end("lost", ",'agents':['%s'],'reason':'it has died'".formatted(first));
      case "register" -> register(first, names.size() > 1 ? names.get(1) : "");
      case "report" ->
          writeOf(
              first,
              "status",
              ",'registration':'%s','status':'ACTIVE','action':'working'"
                  .formatted(registrations.get(agentOf(first))));
      default -> arrive(verb, names);
    }
  }

  /** Leaves the current sync point as it is. Its steps may come before or after those of others. */
  private void moveTo(String other) {
    id = other;
    close();
  }

  private String cause(List<String> words) {
    return words.isEmpty()
        ? ""
        : ",'cause':{'kind':'%s','agents':['%s'],'since':'%s'}"
            .formatted(words.get(0), String.join("','", words.subList(1, words.size())), now);
  }

  private static String agentOf(String process) {
    return process.replaceFirst("2$", "");
  }

  private String caller(String process, String word) {
    String[] parts = word.split("[:-]", -1);
    return switch (parts[0]) {
      case "arrive" -> "";
      case "blocking", "script", "background" -> ",'%s':true".formatted(word);
      case "got" ->
          ",'blocked':[{'claim':'%s','thread':%s,'fromMillis':%d,'untilMillis':%d}]"
              .formatted(
                  lastArrivals.get(process),
                  parts[3],
                  1_000 * Long.parseLong(parts[1]),
                  1_000 * Long.parseLong(parts[2]));
      default -> ",'thread':" + Long.parseLong(word.substring(1));
    };
  }

  private void arrive(String process, List<String> words) throws IOException {
    boolean hasSession = !words.contains("arrive");
    String caller = words.stream().map(it -> caller(process, it)).collect(Collectors.joining());
    String op = "w-" + (records + 1);
    if (nonce.isEmpty()) {
      nonce = op;
      generations.merge(id, 1, Integer::sum);
    }
    claims.put(process, op);
    lastArrivals.put(process, op);
    write(
        "arrive",
        ",'agent':'%s'%s,'view':{'required':['%s'],'rule':%s,'timeoutMillis':60000}%s"
            .formatted(
                agentOf(process),
                hasSession ? ",'session':'%s'".formatted(process) : "",
                String.join("','", team),
                quorum == 0 ? "'all'" : "'quorum','quorum':" + quorum,
                ofArrivals + caller));
    endIfComplete();
  }

  private void endIfComplete() {
    Set<String> present = new HashSet<>(excused);
    claims.keySet().forEach(process -> present.add(agentOf(process)));
    if (present.size() == (quorum == 0 ? team.size() : quorum)) {
      close();
    }
  }

  private void withdraw(String process, String because) throws IOException {
    write(
        "withdraw",
        ",'nonce':'%s','claim':'%s','agent':'%s'%s"
            .formatted(nonce, claims.remove(process), agentOf(process), because));
    if (claims.isEmpty()) {
      close();
    }
  }

  private void end(String kind, String fields) throws IOException {
    write(kind, ",'nonce':'%s'%s".formatted(nonce, fields));
    close();
  }

  private void close() {
    nonce = "";
    claims.clear();
    excused.clear();
  }

  private void register(String process, String role) throws IOException {
    String earlier = registrations.put(agentOf(process), process + "-" + (records + 1));
    writeOf(
        process,
        "register",
        ",'number':%d%s,'session':'%s','slot':0,'role':'%s'"
            .formatted(
                earlier == null ? 1 : 2,
                earlier == null ? "" : ",'replaces':'%s'".formatted(earlier),
                process,
                role));
  }

  private void write(String kind, String fields) throws IOException {
    append("syncpoints", id, "w", kind, ",'generation':" + generations.get(id) + fields);
  }

  private void writeOf(String process, String kind, String fields) throws IOException {
    append("agents", agentOf(process), process, kind, fields);
  }

  private void append(String space, String name, String writer, String kind, String fields)
      throws IOException {
    Path journal = Files.createDirectories(store.resolve(space)).resolve(name + ".jsonl");
    String head =
        Files.exists(journal) ? "" : "\n{'kind':'journal','version':1,'epoch':1,'after':0}\n";
    String record =
        "{'kind':'%s','op':'%s-%d'%s,'at':'%s'}".formatted(kind, writer, ++records, fields, now);
    Files.writeString(
        journal,
        (head + "\n" + record + "\n").replace("'", "\""),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }
}
