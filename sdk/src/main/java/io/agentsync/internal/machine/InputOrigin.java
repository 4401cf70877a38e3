package io.agentsync.internal.machine;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Who has connected the pipe or socket on the standard input of this {@code step}. That shows
 * whether its data is meant for this process, or belongs to a caller such as a {@code while read}
 * loop.
 */
public enum InputOrigin {
  /** A shell has set it up for this process: in a pipeline, or as a here-document. */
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

  /** A command line that has a step without --stdin, and then a here-document. */
  private static final Pattern OWN_DOCUMENT =
      Pattern.compile(
          "(?m)^[^#\n]*?(?:sync-diag|\\$)[^#\n]*?[ -]step\\s"
              + "(?:(?!--stdin)[^\n;&|()`<'\"\\\\]|\\\\[\\s\\S]|'[^']*+'|\"[^\"]*+\"|\\([^()\n]*+\\)|(?<=>)&)*+<<");

  private static final Pattern LIKE_DASH = Pattern.compile("(a|da)?sh|busybox");
  private static final Pattern READS_LINES =
      Pattern.compile("(?m)^[^#\n]*\\b(while|until)\\b[^#\n]*\\bread\\s");

  /** Examines the callers of this process. */
  public static InputOrigin ofThisProcess() {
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
    if (mayHaveRedirected(caller, input) && OWN_DOCUMENT.matcher(script).find()) {
      return SHELL;
    }
    return READS_LINES.matcher(script).find() ? LOOP : SHARED;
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
