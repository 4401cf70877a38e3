package io.agentsync.cli.stores;

import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.text.Scope;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A sync point at which three processes meet, and how they call it. Its agents and its job have
 * names of their own, so a process can wait at several independent meetings.
 */
record Meeting(String id, boolean inJob, boolean registered, Rule rule, boolean waitsForLost) {

  static final List<String> MEMBERS = List.of("a", "b", "c");

  enum Rule {
    ALL,
    /** Three of four agents. The fourth never comes. */
    QUORUM,
    /** At least two of the three agents at the deadline. */
    MINIMUM
  }

  static Meeting random(String id, Random random) {
    Rule rule = List.of(Rule.ALL, Rule.ALL, Rule.QUORUM, Rule.MINIMUM).get(random.nextInt(4));
    return new Meeting(id, random.nextBoolean(), random.nextBoolean(), rule, random.nextBoolean());
  }

  static Meeting parse(String word) {
    String[] parts = word.split(",", -1);
    return new Meeting(
        parts[0],
        Boolean.parseBoolean(parts[1]),
        Boolean.parseBoolean(parts[2]),
        Rule.valueOf(parts[3]),
        Boolean.parseBoolean(parts[4]));
  }

  String format() {
    return "%s,%s,%s,%s,%s".formatted(id, inJob, registered, rule, waitsForLost);
  }

  String agent(String member) {
    return id + "-" + member;
  }

  Set<String> agents() {
    return Stream.concat(MEMBERS.stream(), rule == Rule.QUORUM ? Stream.of("d") : Stream.empty())
        .map(this::agent)
        .collect(Collectors.toSet());
  }

  JournalName journal() {
    return SyncSpaces.syncPoints(inJob ? Scope.ofJob(id) : Scope.NONE).journal(id);
  }
}
