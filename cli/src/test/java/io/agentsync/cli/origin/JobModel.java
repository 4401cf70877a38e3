package io.agentsync.cli.origin;

import io.agentsync.cli.origin.GeneratedJob.Action;
import io.agentsync.cli.origin.GeneratedJob.Argument;
import io.agentsync.cli.origin.GeneratedJob.Line;
import io.agentsync.cli.origin.Project.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Predicts each call of a {@link GeneratedJob} from the rules for changed files (JOB-16). It has no
 * store, no digests and no clock: it sees every change, and so knows whose it was.
 */
final class JobModel {

  /** The value of {@code --changed}: a mode, an exempt file, both or neither. */
  record Option(String mode, String exempt) {
    static final Option NONE = new Option("", "");

    List<String> words() {
      List<String> words = new ArrayList<>();
      if (!mode.isEmpty()) {
        words.add("--changed=" + mode);
      }
      if (!exempt.isEmpty()) {
        words.add("--changed=keep=" + exempt);
      }
      return words;
    }
  }

  /** What happens to one command, the next time that it runs. */
  sealed interface Mishap {
    record Failure(boolean afterWriting) implements Mishap {}

    /** The user saves a file after the command has read it. */
    record Edit(String file, String text) implements Mishap {}
  }

  enum End {
    SUCCESS,
    FAILURE,
    STOP,
    /** A batch has run, and has then found that a file was saved meanwhile. */
    EDITED
  }

  /**
   * What a call has to do.
   *
   * @param doubted how many results cause a stop
   * @param reasons the rules that have applied, for the story
   */
  record Outcome(End end, List<String> paid, int doubted, Set<Rule> reasons) {}

  private enum Verdict {
    REUSE,
    RUN_AGAIN,
    ASK,
    ASK_WITHOUT_REPEAT
  }

  enum Rule {
    UNCHANGED(Verdict.REUSE),
    OWN_OUTPUT(Verdict.REUSE),
    REPLACED_OUTPUT(Verdict.RUN_AGAIN),
    WORK_IN_WORD(Verdict.REUSE),
    INPUT_OF_BATCH(Verdict.RUN_AGAIN),
    EARLIER_STAGE(Verdict.RUN_AGAIN),
    THIS_RUN(Verdict.RUN_AGAIN),
    LATER_STAGE(Verdict.REUSE),
    OTHER_CHANGE(Verdict.ASK),
    CORRECTION(Verdict.ASK_WITHOUT_REPEAT);

    private final Verdict verdict;

    Rule(Verdict verdict) {
      this.verdict = verdict;
    }
  }

  private enum Effect {
    NONE,
    CREATED,
    APPENDED,
    REWRITTEN
  }

  /**
   * The present contents of a file.
   *
   * @param during the stage whose command was running when it was written, or else empty
   * @param named whether that command names the file, which makes the change its own
   */
  private record Version(String text, String during, boolean named, int run) {}

  /** What a command has found in a file, and what it has left. */
  private record Use(String found, String left, Effect effect) {}

  /** One run of a command. The answer is null if it has failed. */
  private record Work(String stage, String input, Map<String, Use> uses, @Nullable String answer) {

    Effect effectOn(String file) {
      return uses.containsKey(file) ? uses.get(file).effect() : Effect.NONE;
    }
  }

  private static final int NO_RUN = -1;

  /** The mishaps that are still to come, by command. */
  final Map<String, Mishap> mishaps = new HashMap<>();

  private final List<String> stages;
  private final Map<String, Version> files = new HashMap<>();
  private final List<Work> history = new ArrayList<>();
  private final Map<String, Work> results = new HashMap<>();

  private int runs;
  private int run = NO_RUN;

  JobModel(GeneratedJob job) {
    stages = job.stages();
  }

  /** Only the stages under {@code resume} know that they belong to one run. */
  void beginRun(boolean underResume) {
    run = underResume ? ++runs : NO_RUN;
  }

  /** Notes the user's change between two runs. */
  void edit(String file, String text) {
    files.put(file, new Version(text, "", false, 0));
  }

  void delete(String file) {
    files.remove(file);
  }

  void redo(Line line, List<String> inputs) {
    inputs.forEach(it -> results.remove(line.command(it)));
  }

  /** Returns the answer that the user has last paid for, or null if there is none. */
  @Nullable String answer(Line line, String input) {
    Work result = results.get(line.command(input));
    return result == null ? null : result.answer();
  }

  @Nullable String text(String file) {
    return files.containsKey(file) ? files.get(file).text() : null;
  }

  /**
   * Plays one call of the tool.
   *
   * @param take makes the new answers differ from earlier ones, as those of a language model do
   * @param order the order in which commands run, which a batch is free to choose
   */
  Outcome call(Line line, Option option, int take, List<String> order) {
    Set<Rule> reasons = EnumSet.noneOf(Rule.class);
    List<String> due = new ArrayList<>();
    Map<String, List<String>> doubts = new LinkedHashMap<>();
    boolean repeatable = true;
    for (String input : line.inputs()) {
      Map<String, Rule> rules = review(line, input, file -> !file.equals(option.exempt()));
      reasons.addAll(rules.values());
      if (answer(line, input) == null
          || rules.values().stream().anyMatch(it -> it.verdict == Verdict.RUN_AGAIN)) {
        due.add(input);
      } else if (!inDoubt(rules).isEmpty()) {
        doubts.put(input, inDoubt(rules));
        repeatable &= !rules.containsValue(Rule.CORRECTION);
      }
    }
    if (option.mode().equals("keep")) {
      doubts.forEach((input, some) -> some.forEach(file -> accept(line.command(input), file)));
    } else if (option.mode().equals("repeat") && repeatable) {
      due.addAll(doubts.keySet());
    } else if (!doubts.isEmpty()) {
      return new Outcome(End.STOP, List.of(), doubts.size(), reasons);
    }
    Map<String, Version> before = Map.copyOf(files);
    List<String> paid = line.inputs().stream().filter(due::contains).toList();
    due.sort(Comparator.comparingInt(it -> order.indexOf(line.command(it))));
    due.forEach(it -> execute(line, it, take));
    End end = end(line, option, before);
    if (end == End.SUCCESS) {
      save(line);
    }
    return new Outcome(end, paid.stream().map(line::command).toList(), 0, reasons);
  }

  private End end(Line line, Option option, Map<String, Version> before) {
    if (line.inputs().stream().anyMatch(it -> answer(line, it) == null)) {
      return End.FAILURE;
    }
    Predicate<String> saved =
        file ->
            !file.equals(option.exempt())
                && before.containsKey(file)
                && effect(before.get(file), files.get(file)) == Effect.REWRITTEN;
    return line.kind() == Kind.FANOUT
            && !option.mode().equals("keep")
            && line.inputs().stream().anyMatch(it -> !inDoubt(review(line, it, saved)).isEmpty())
        ? End.EDITED
        : End.SUCCESS;
  }

  private static List<String> inDoubt(Map<String, Rule> rules) {
    return rules.keySet().stream()
        .filter(it -> rules.get(it) == Rule.OTHER_CHANGE || rules.get(it) == Rule.CORRECTION)
        .toList();
  }

  private void accept(String command, String file) {
    String text = files.get(file).text();
    results.get(command).uses().compute(file, (_, use) -> new Use(text, text, use.effect()));
  }

  /** A file counts only if it exists now, and existed when the command ended. */
  private Map<String, Rule> review(Line line, String input, Predicate<String> counts) {
    Map<String, Rule> rules = new HashMap<>();
    Work result = results.get(line.command(input));
    for (Argument argument : line.arguments()) {
      String file = argument.file(input);
      if (result != null
          && result.uses().containsKey(file)
          && files.containsKey(file)
          && counts.test(file)) {
        rules.put(file, judge(line, argument, result));
      }
    }
    return rules;
  }

  /** The table of whose change it was. */
  private Rule judge(Line line, Argument argument, Work result) {
    String file = argument.file(result.input());
    Use use = result.uses().get(file);
    Version now = files.get(file);
    boolean isStep = line.kind() == Kind.STEP;
    boolean isInput = line.kind() == Kind.FANOUT && argument.isPerInput();
    List<Work> ofStage = history.stream().filter(it -> it.stage().equals(line.stage())).toList();
    // Only writes are shared, so a worker under exec cannot know what the others have read.
    List<Work> naming =
        line.inputs().stream()
            .map(it -> results.get(line.command(it)))
            .filter(it -> it != null && it.uses().containsKey(file))
            .toList();
    boolean created = ofStage.stream().anyMatch(it -> it.effectOn(file) == Effect.CREATED);
    boolean allWritten = naming.stream().allMatch(it -> it.effectOn(file) != Effect.NONE);
    long writes = ofStage.stream().filter(it -> it.effectOn(file) != Effect.NONE).count();
    // One command cannot prove that a file is its output.
    boolean unproven =
        !created
            && use.effect() == Effect.REWRITTEN
            && (isStep || (!isInput && naming.size() == 1 && writes == 1));
    if (now.text().equals(created || allWritten || unproven ? use.left() : use.found())) {
      return Rule.UNCHANGED;
    }
    boolean known = now.named() || (argument.isInWord() && !now.during().isEmpty());
    int order = known ? stages.indexOf(now.during()) - stages.indexOf(line.stage()) : 0;
    boolean own = known && order == 0;
    boolean upstream = order < 0 || (run != NO_RUN && now.run() == run);
    if (created || (allWritten && (!unproven || own || (upstream && !isStep)))) {
      return isStep && !argument.isInPrompt() && wasReplaced(result, file, ofStage)
          ? Rule.REPLACED_OUTPUT
          : Rule.OWN_OUTPUT;
    }
    if (argument.isInWord() && (own || order > 0)) {
      return Rule.WORK_IN_WORD;
    }
    if (isInput) {
      return Rule.INPUT_OF_BATCH;
    }
    if (isStep && upstream) {
      return order < 0 ? Rule.EARLIER_STAGE : Rule.THIS_RUN;
    }
    if (order > 0) {
      return Rule.LATER_STAGE;
    }
    return unproven ? Rule.CORRECTION : Rule.OTHER_CHANGE;
  }

  /** Starting a new log replaces nothing that an earlier command has only appended to. */
  private static boolean wasReplaced(Work result, String file, List<Work> ofStage) {
    boolean wroteAll = Set.of(Effect.CREATED, Effect.REWRITTEN).contains(result.effectOn(file));
    return ofStage.stream()
        .skip(ofStage.lastIndexOf(result) + 1L)
        .map(it -> it.effectOn(file))
        .anyMatch(it -> it == Effect.REWRITTEN || (it == Effect.CREATED && wroteAll));
  }

  /** Does what the script of {@link JobPlayer} does. */
  private void execute(Line line, String input, int take) {
    String command = line.command(input);
    Mishap mishap = mishaps.remove(command);
    boolean fails = mishap instanceof Mishap.Failure;
    boolean writes = !(mishap instanceof Mishap.Failure(boolean afterWriting)) || afterWriting;
    Map<String, Version> before = Map.copyOf(files);
    String own = "%s#%d".formatted(command, take);
    StringBuilder answer = new StringBuilder(own);
    for (Argument argument : line.arguments()) {
      String file = argument.file(input);
      String text = files.containsKey(file) ? files.get(file).text() : "";
      Action action = argument.action();
      if (action == Action.READ || action == Action.REVISE || action == Action.COMBINE) {
        text.lines().forEach(it -> answer.append(' ').append(it.split(" ", 2)[0]));
      }
      if (action.rewrites() && writes) {
        files.put(file, new Version(own + "\n", line.stage(), true, run));
      } else if (action == Action.LOG || (action == Action.LOG_FAILURE && fails)) {
        files.put(file, new Version(text + own + "\n", line.stage(), true, run));
      }
    }
    List<String> named = line.with(List.of(input)).files().toList();
    if (mishap instanceof Mishap.Edit(String file, String text)) {
      files.put(file, new Version(text, line.stage(), named.contains(file), run));
    }
    Map<String, Use> uses = new HashMap<>();
    for (String file : named) {
      Version found = before.get(file);
      Version left = files.get(file);
      if (left != null) {
        uses.put(
            file, new Use(found == null ? "" : found.text(), left.text(), effect(found, left)));
      }
    }
    Work work = new Work(line.stage(), input, uses, fails ? null : answer + "\n");
    history.add(work);
    results.compute(command, (_, _) -> fails ? null : work);
  }

  private static Effect effect(@Nullable Version found, Version left) {
    if (found == null) {
      return Effect.CREATED;
    }
    if (found.text().equals(left.text())) {
      return Effect.NONE;
    }
    return left.text().startsWith(found.text()) ? Effect.APPENDED : Effect.REWRITTEN;
  }

  /** A results directory is like one file that the batch writes. */
  private void save(Line line) {
    if (line.saves()) {
      StringBuilder all = new StringBuilder();
      line.inputs().forEach(it -> all.append(answer(line, it)));
      files.put(line.resultsDirectory(), new Version(all.toString(), line.stage(), true, run));
    }
  }
}
