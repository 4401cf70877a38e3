package io.agentsync.zookeeper;

import io.agentsync.internal.engine.SessionDescription;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The paths of all znodes in a store. In znode names, a {@code /} in an ID is written as {@code ,},
 * which IDs cannot contain.
 *
 * @param root the namespace
 */
record ZnodePaths(String root) {

  /** The prefix of the sequential znodes that hold records. */
  static final String RECORDS = "r";

  /** The children of a run that have a child for each kind of journal. */
  static final Set<String> DIVIDED_BY_KIND = Set.of("journals", "tombstones", "history");

  private static final String ZEROS = "0000000000";
  private static final Pattern SESSION = Pattern.compile("[A-Za-z0-9-]{1,128}");

  /** Returns the name that ZooKeeper gives to the sequential znode of that number. */
  static String record(int number) {
    String digits = Integer.toString(number);
    return RECORDS + ZEROS.substring(digits.length()) + digits;
  }

  /** Returns the znode with the format of the store. The store exists if this znode does. */
  String settings() {
    return root + "/settings";
  }

  /** Returns a znode that exists only inside the transaction that reads the ensemble's clock. */
  String clock() {
    return settings() + "/clock";
  }

  String sessions() {
    return root + "/sessions";
  }

  /** Returns the znode with the {@link SessionDescription}. */
  String session(String id) {
    return sessions() + "/" + id;
  }

  /** Returns the ephemeral znode that ends with the ZooKeeper session of its process. */
  String sessionAlive(String id) {
    return session(id) + "/alive";
  }

  /** Returns the parent of the znodes that other processes write to notify the session. */
  String sessionNotifications(String id) {
    return session(id) + "/bell";
  }

  String sessionNotes(String id) {
    return session(id) + "/notes";
  }

  /**
   * Returns whether the text is a valid session ID. IDs come from records, which any program may
   * have written.
   */
  static boolean isSessionId(String id) {
    return SESSION.matcher(id).matches();
  }

  /** Returns the parent of all locks. Its data is the time when the history was pruned last. */
  String locks() {
    return root + "/locks";
  }

  String lock(String purpose) {
    return locks() + "/" + purpose;
  }

  /** Returns the parent of the markers of journals that are neither current nor archived. */
  String detached() {
    return root + "/detached";
  }

  /** Returns a marker, whose data is the journal's path below the root. */
  String detached(String token) {
    return detached() + "/" + token;
  }

  String runs() {
    return root + "/runs";
  }

  /** Returns the path of a child of {@link #runs}. */
  String run(String znode) {
    return runs() + "/" + znode;
  }

  /** Returns the spaces of a kind outside any run, and in the runs with the given znode names. */
  List<Space> spaces(String kind, List<String> runs) {
    List<Space> all = new ArrayList<>(List.of(Space.of(kind)));
    runs.forEach(run -> decode(run).ifPresent(id -> all.add(new Space(kind, Optional.of(id)))));
    return all;
  }

  /** Returns the znodes whose children are the names in a space, in the order to read them. */
  List<String> parentsOfNames(Space space) {
    return List.of(currentJournals(space), tombstones(space), histories(space));
  }

  /** Returns the sorted journal names that the given znode names stand for. */
  static List<JournalName> names(Space space, List<String> znodes) {
    return znodes.stream()
        .flatMap(name -> decode(name).stream())
        .map(space::journal)
        .sorted()
        .toList();
  }

  String currentJournals(Space space) {
    return base(space.run()) + "/" + space.kind();
  }

  /** Returns the znode with the token of the current journal. Without one, it does not exist. */
  String currentJournal(JournalName name) {
    return currentJournals(name.space()) + "/" + encode(name.id());
  }

  /** Returns the parent of all journals of one name, the current and the archived ones. */
  String journals(JournalName name) {
    return journals(name.space()) + "/" + encode(name.id());
  }

  String journals(Space space) {
    return base(space.run()) + "/journals/" + space.kind();
  }

  String tombstones(Space space) {
    return base(space.run()) + "/tombstones/" + space.kind();
  }

  String tombstone(JournalName name) {
    return tombstones(name.space()) + "/" + encode(name.id());
  }

  /** Returns the parent of the histories, which are divided by the kind of journal. */
  String histories(Optional<String> run) {
    return base(run) + "/history";
  }

  String histories(Space space) {
    return histories(space.run()) + "/" + space.kind();
  }

  /** Returns the parent of sequential znodes, one for each archived journal of the name. */
  String history(JournalName name) {
    return histories(name.space()) + "/" + encode(name.id());
  }

  private String base(Optional<String> run) {
    return run.map(name -> run(encode(name))).orElse(root);
  }

  static String encode(String id) {
    return id.replace('/', ',');
  }

  /** Returns the ID encoded in a znode name, or empty if the name is not a valid ID. */
  static Optional<String> decode(String znode) {
    return Optional.of(znode.replace(',', '/')).filter(Names::allowed);
  }
}
