package io.agentsync.internal.machine;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Who has connected the pipe, socket or file on the standard input of this {@code step}. That shows
 * whether its data is meant for this process, or belongs to a caller such as a {@code while read}
 * loop.
 */
public enum InputOrigin {
  /**
   * A shell has set it up for this process: in a pipeline, as a here-document, or with {@code <}.
   */
  SHELL,

  /** Another program has created it for this process. Many do so without ever writing to it. */
  PROGRAM,

  /** A calling shell has it open too, and its script has a loop that reads lines. */
  LOOP,

  /**
   * Another caller has it open too, such as the subshell of a function at the end of a pipeline.
   */
  SHARED,

  /** The callers cannot be seen: there is no /proc, or they are another user's or in a sandbox. */
  UNKNOWN;

  private static final Pattern SHELLS = Pattern.compile("(a|ba|da|k|mk|z)?sh[\\d.]*|busybox|fish");

  /** A command line without a loop, in which no further command follows the step. */
  private static final Pattern LAST_STEP =
      Pattern.compile("(?>[^;\\n]*?\\bstep )(?:[^;\\n&]|(?<=>)&)*+");

  /** The arguments of a step without --stdin, up to its end or to a redirection of its input. */
  private static final String ARGUMENTS =
      "(?:(?!--stdin)[^\n;&|()`<'\"\\\\]|\\\\[\\s\\S]|'[^']*+'|\"(?:[^\"\\\\]|\\\\[\\s\\S])*+\"|\\([^()\n]*+\\)|(?<=>)&)*+";

  /** A step, any redirection before it, and what its arguments end at. */
  private static final Pattern STEP =
      Pattern.compile(
          "(?<before><[^\n;&|<]*?)?[ -]step[ =]+(?=(?<first>[^\\s;]+))"
              + ARGUMENTS
              + "(?<end><\\s*\\S+|[(`]|--stdin|)");

  /** A command line that has a step without --stdin, and then a here-document. */
  private static final Pattern OWN_DOCUMENT =
      Pattern.compile("(?m)^[^#\n]*?(?:sync-diag|\\$)[^#\n]*?[ -]step\\s" + ARGUMENTS + "<<");

  private static final Pattern LIKE_DASH = Pattern.compile("(a|da)?sh|busybox");
  private static final Pattern READS_LINES =
      Pattern.compile("(?m)^[^#\n]*\\b(while|until)\\b[^#\n]*\\bread\\s");

  /**
   * Examines the callers of this process.
   *
   * @param isFile whether its standard input is a regular file
   */
  public static InputOrigin ofThisProcess(boolean isFile) {
    if (OperatingSystem.CURRENT != OperatingSystem.LINUX) {
      return UNKNOWN;
    }
    String input = ProcFiles.SYSTEM.link("self/fd/0");
    List<String> typed =
        commandLine(Machine.pid()).stream()
            .dropWhile(it -> !it.matches("(--)?step(=.*)?"))
            .toList();
    long caller = parentOf(Machine.pid());
    while (isLauncher(caller, typed, input)) {
      caller = parentOf(caller);
    }
    String callersInput = ProcFiles.SYSTEM.link(caller + "/fd/0");
    if (input.isEmpty() || ProcFiles.SYSTEM.link(caller + "/cwd").isEmpty()) {
      return UNKNOWN;
    }
    if (!isShell(caller)) {
      return callersInput.equals(input) ? SHARED : isWrittenByChild(input) ? SHELL : PROGRAM;
    }
    if (!hasOpen(caller, input)) {
      return SHELL;
    }
    String script = scriptOf(caller);
    if (isFile
        ? hasRedirectedFile(caller, script, typed)
        : mayHaveRedirected(caller, input) && OWN_DOCUMENT.matcher(script).find()) {
      return SHELL;
    }
    return READS_LINES.matcher(script).find() ? LOOP : SHARED;
  }

  /**
   * A shell that has the same file open may have opened it again for the step, and dash always
   * opens it itself. Only the script tells. If that is unclear, dash shows that it has redirected
   * something by keeping its former input above 9.
   */
  private static boolean hasRedirectedFile(long shell, String script, List<String> typed) {
    List<MatchResult> calls =
        STEP.matcher(script)
            .results()
            .filter(it -> !it.group("end").equals("--stdin") && mayBe(it.group("first"), typed))
            .toList();
    if (calls.stream().anyMatch(it -> isFile(it.group("before")) || isFile(it.group("end")))) {
      return true;
    }
    return (calls.isEmpty() || calls.stream().anyMatch(it -> it.group("end").matches("[(`]")))
        && LIKE_DASH.matcher(programOf(shell)).matches()
        && ProcFiles.SYSTEM.numbers(shell + "/fd").stream()
            .filter(number -> number > 9)
            .map(number -> ProcFiles.SYSTEM.text(shell + "/fdinfo/" + number))
            .anyMatch(
                it -> !DescriptorFlags.in(it).isWriteOnly() && ProcFiles.field(it, "pos") == 0);
  }

  /** Returns whether the first word after {@code step} in a script fits this process. */
  private static boolean mayBe(String word, List<String> typed) {
    return word.contains("$") || typed.contains(word.replaceAll("['\"]", ""));
  }

  private static boolean isFile(@Nullable String redirection) {
    return redirection != null && redirection.matches("<(?!\\s*/dev/null).*");
  }

  /**
   * Unlike bash, dash makes a here-document its own input, exactly as it does for a loop. It saves
   * its former input above 9 meanwhile, which the subshell of a pipeline does not.
   */
  private static boolean mayHaveRedirected(long shell, String input) {
    return LIKE_DASH.matcher(programOf(shell)).matches()
        && !ProcFiles.SYSTEM.link(parentOf(shell) + "/fd/0").equals(input)
        && ProcFiles.SYSTEM.numbers(shell + "/fd").stream()
            .filter(number -> number > 9)
            .map(number -> ProcFiles.SYSTEM.text(shell + "/fdinfo/" + number))
            .anyMatch(info -> !DescriptorFlags.in(info).isWriteOnly());
  }

  /** A program such as timeout or sudo runs the end of its own command line, and reads nothing. */
  private static boolean isLauncher(long pid, List<String> typed, String input) {
    List<String> words = commandLine(pid);
    String itsInput = ProcFiles.SYSTEM.link(pid + "/fd/0");
    return (itsInput.equals(input) || itsInput.isEmpty())
        && (endsWith(words, typed) || (isShell(pid) && runsOnlyAStep(words)));
  }

  private static boolean endsWith(List<String> words, List<String> end) {
    return !end.isEmpty()
        && words.size() > end.size()
        && words.subList(words.size() - end.size(), words.size()).equals(end);
  }

  /** For {@code sh -c}, bash replaces itself with the command, but dash may stay. */
  private static boolean runsOnlyAStep(List<String> words) {
    return words.size() > 2
        && words.get(1).equals("-c")
        && LAST_STEP.matcher(words.get(2)).matches();
  }

  /** A shell may have replaced itself with this process, after it had started the writer. */
  private static boolean isWrittenByChild(String input) {
    String children = ProcFiles.SYSTEM.text("self/task/" + Machine.pid() + "/children");
    return ProcFiles.words(children).stream()
        .anyMatch(child -> ProcFiles.SYSTEM.link(child + "/fd/1").equals(input));
  }

  private static boolean isShell(long pid) {
    return SHELLS.matcher(programOf(pid)).matches();
  }

  private static String programOf(long pid) {
    return ProgramRoles.fileName(ProcFiles.SYSTEM.link(pid + "/exe").replace(" (deleted)", ""));
  }

  /** A script may have saved its input, as with {@code exec 3<&0}. */
  private static boolean hasOpen(long pid, String input) {
    return ProcFiles.SYSTEM.numbers(pid + "/fd").stream()
        .anyMatch(number -> ProcFiles.SYSTEM.link(pid + "/fd/" + number).equals(input));
  }

  /** Returns a shell's arguments and the scripts that it is reading, which it keeps above 9. */
  private static String scriptOf(long shell) {
    List<String> words = commandLine(shell);
    if (isShell(parentOf(shell)) && words.equals(commandLine(parentOf(shell)))) {
      // A subshell has closed the script.
      return scriptOf(parentOf(shell));
    }
    StringBuilder text = new StringBuilder(String.join("\n", words));
    for (long number : ProcFiles.SYSTEM.numbers(shell + "/fd")) {
      String info = ProcFiles.SYSTEM.text(shell + "/fdinfo/" + number);
      // Reading a pipe or a terminal would block, and neither has a position.
      if (number > 9 && DescriptorFlags.in(info).isReadOnly() && ProcFiles.field(info, "pos") > 0) {
        text.append('\n').append(ProcFiles.SYSTEM.text(shell + "/fd/" + number));
      }
    }
    return text.toString();
  }

  private static List<String> commandLine(long pid) {
    return List.of(
        ProcFiles.SYSTEM.text(pid + "/cmdline").replaceFirst("\0\\z", "").split("\0", -1));
  }

  private static long parentOf(long pid) {
    return ProcFiles.field(ProcFiles.SYSTEM.text(pid + "/status"), "PPid");
  }
}
