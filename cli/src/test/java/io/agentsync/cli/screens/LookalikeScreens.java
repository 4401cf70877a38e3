package io.agentsync.cli.screens;

import static io.agentsync.cli.screens.LookalikeStore.STAGE;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.admin.Reports;
import io.agentsync.admin.ServiceHealth;
import io.agentsync.cli.monitor.MonitorState;
import io.agentsync.cli.monitor.MonitorView;
import io.agentsync.cli.monitor.PollResult;
import io.agentsync.cli.monitor.ScreenSize;
import io.agentsync.cli.monitor.Snapshots;
import io.agentsync.cli.monitor.ViewControls;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.testing.SituationClock;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.report.Grouping;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** Everything that people can read about one {@link LookalikeStore}. */
final class LookalikeScreens {

  /**
   * One piece of output.
   *
   * @param store the store that suggested commands have to name, if any
   */
  record Screen(String source, String text, Reader reader, Optional<Path> store, Charset charset) {
    Screen(String source, String text, Reader reader) {
      this(source, text, reader, Optional.empty(), UTF_8);
    }
  }

  enum Reader {
    TERMINAL,
    PIPE,
    /** Gets the stored names. */
    CODING_AGENT,
    /** Sees users' own agents that have the library's names. */
    OF_NAMESAKES
  }

  private static final List<String> OF_THE_STORE =
      List.of(
          "list",
          "diagnose --all",
          "diagnose --all -v",
          "diagnose",
          "jobs --all",
          "registry",
          "stats",
          "stats -v",
          "stats --check",
          "stats --changes",
          "explain -o html",
          "monitor --count 1");

  private static final List<String> OF_A_JOB =
      List.of(
          "list",
          "diagnose orders",
          "diagnose orders -v",
          "explain",
          "explain -v",
          "explain -o html",
          "explain orders",
          "wait orders --timeout 1ms",
          "force orders --dry-run");

  private static final String FAILS = "printf '%s\\n' \"$1\" >&2; exit 3";

  private final Path directory;
  private final Path running;
  private final Random random;
  private final SituationClock clock = new SituationClock();
  private final LookalikeTexts texts;
  private final List<Screen> screens = new ArrayList<>();
  private final Set<String> libraryNames =
      new TreeSet<>(List.of("resume:lead", "fanout:orders", "orders-lead", "plan-lead"));
  private final List<String> namesakes = new ArrayList<>();
  private MonitorState monitor;

  LookalikeScreens(Path directory, long seed) throws Exception {
    boolean unicode = "UTF-8".equals(System.getProperty("sun.jnu.encoding"));
    this.directory = Files.createDirectory(directory);
    this.running = directory.resolve(unicode ? "\u00fc" : "u");
    this.random = new Random(new Random(seed).nextLong());
    this.texts = new LookalikeTexts(random, running);
    this.monitor = MonitorState.of(running.toString());

    PrintStream stderr = System.err;
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    System.setErr(new PrintStream(log, true, UTF_8));
    try (LookalikeStore store = new LookalikeStore(running, clock, texts);
        AgentSynchronizer observer = store.open(running)) {
      store.play(() -> poll(observer));
      add("the log", log.toString(UTF_8));
      store.messages().forEach(it -> add("what a program gets", it));
      runCommands(observer);
      libraryNames.addAll(store.workers());
      readWhileRunning(observer);
      readAfterAKill(store);
      readNamesakes(store);
    } finally {
      System.setErr(stderr);
    }
  }

  List<Screen> all() {
    return screens;
  }

  LookalikeTexts texts() {
    return texts;
  }

  Set<String> libraryNames() {
    return libraryNames;
  }

  List<String> namesakes() {
    return namesakes;
  }

  private void runCommands(AgentSynchronizer observer) {
    List<String> inputs = Stream.generate(() -> text("input of a command")).limit(2).toList();
    String[] fanout = "fanout orders --job batch-job -- sh -c".split(" ", -1);
    String[] step = "step plan --job step-job -- sh -c".split(" ", -1);
    String lines = String.join("\n", inputs);
    call(running, lines, Tool.plus(fanout, FAILS, "sh", text("stderr")));
    call(running, "", Tool.plus(step, FAILS, "sh", text("stderr")));
    for (WaitStatus wait : InternalAccess.admin(observer).reports().survey().points()) {
      wait.stage().ifPresent(it -> libraryNames.addAll(it.workers()));
    }
  }

  private String text(String kind) {
    return texts.next(kind, "batch-job", List.of());
  }

  private void readWhileRunning(AgentSynchronizer observer) {
    OF_THE_STORE.forEach(it -> call(running, it));
    List<String> jobs = new ArrayList<>(LookalikeStore.JOBS);
    jobs.add("batch-job");
    for (String job : jobs) {
      OF_A_JOB.forEach(it -> call(running, it + " --job " + job));
      try (AgentSynchronizer inJob = InternalAccess.in(observer, Scope.ofJob(job))) {
        WaitDiagnosis diagnosis =
            Grouping.events(InternalAccess.admin(inJob).reports().diagnose(STAGE));
        for (String worker : diagnosis.point().stage().orElseThrow().workers()) {
          call(running, "explain --job %s --agent %s".formatted(job, worker));
        }
        showDetails(observer, diagnosis);
      }
      askMcp("diagnose", Map.of("job", job, "sync_point", STAGE));
    }
    call(running, "diagnose plan --job step-job");
    call(running, "diagnose review --job meeting-job");
    call(running, "explain --job meeting-job");
    askMcp("diagnose", Map.of());
    askMcp("status", Map.of("job", "open-job"));
    poll(observer);
    addHealth(observer);
  }

  private void readAfterAKill(LookalikeStore store) throws IOException {
    Path killed = running.resolveSibling(running.getFileName() + "2");
    store.copyTo(killed);
    OF_THE_STORE.forEach(it -> call(killed, it));
    OF_A_JOB.forEach(it -> call(killed, it + " --job open-job"));
    try (AgentSynchronizer observer = store.open(killed)) {
      poll(observer);
      addHealth(observer);
    }
  }

  private void readNamesakes(LookalikeStore store) {
    List<String> workers = store.workers().stream().sorted().toList();
    namesakes.addAll(List.of("orders-lead", workers.get(random.nextInt(workers.size()))));
    store.addAgents(Scope.ofJob("own-job"), namesakes);
    store.addAgents(Scope.NONE, namesakes);
    for (String line :
        List.of(
            "list",
            "registry",
            "diagnose --all",
            "diagnose review",
            "stats --check",
            "stats --changes",
            "explain -o html",
            "explain --job own-job")) {
      Tool.Ran ran = tool(running).run(line.split(" ", -1));
      screens.add(new Screen(line, readable(ran.out()), Reader.OF_NAMESAKES));
    }
  }

  private void call(Path store, String line) {
    call(store, "", line.split(" ", -1));
  }

  /** Runs the tool in a pipe and on a terminal, with one random way to name the store. */
  private void call(Path store, String input, String[] arguments) {
    boolean html = List.of(arguments).contains("html");
    Charset charset = random.nextBoolean() || html ? UTF_8 : US_ASCII;
    boolean option = random.nextBoolean();
    String[] all =
        option ? Tool.plus(new String[] {"--store", store.toString()}, arguments) : arguments;
    String source = "%s (%s)".formatted(String.join(" ", all), charset);
    boolean onlyPipe = html || arguments[0].equals("monitor");
    for (Reader reader : onlyPipe ? List.of(Reader.PIPE) : List.of(Reader.PIPE, Reader.TERMINAL)) {
      Tool tool = tool(option ? directory.resolve("other") : store).writing(charset);
      Tool.Ran ran =
          (reader == Reader.TERMINAL ? tool.onTerminal() : tool)
              .reading(new ByteArrayInputStream(input.getBytes(UTF_8)), all);
      assertThat(ran.code()).as("%s: %s", source, ran.err()).isIn(0, 1, 6);
      String text = readable(ran.out() + ran.err());
      screens.add(
          new Screen(source, text, reader, Optional.of(store).filter(any -> option), charset));
    }
  }

  private Tool tool(Path store) {
    // Every email is the first one.
    Path state = directory.resolve("state" + screens.size());
    return Tool.in(
            Map.of(
                "AGENT_SYNC_STORE", store.toString(),
                "XDG_STATE_HOME", state.toString(),
                "XDG_CACHE_HOME", "/dev/null",
                "COLUMNS", "80",
                "NO_COLOR", "1"))
        .by(clock);
  }

  private void askMcp(String tool, Map<String, String> arguments) {
    Map<String, Object> call = Map.of("name", tool, "arguments", arguments);
    Map<String, Object> request =
        Map.of("jsonrpc", "2.0", "id", 1, "method", "tools/call", "params", call);
    String text =
        tool(running)
            .serve(JsonMapper.shared().writeValueAsString(request))
            .json()
            .requiredAt("/result/content/0/text")
            .asString();
    screens.add(new Screen("MCP " + call, text, Reader.CODING_AGENT));
  }

  private void addHealth(AgentSynchronizer observer) {
    ServiceHealth details = ServiceHealth.read(InternalAccess.admin(observer), Duration.ofDays(1));
    add("the health's causes", String.join("\n", details.causes()));
    add("the health's failures", String.join("\n", details.failures()));
  }

  private void poll(AgentSynchronizer observer) {
    monitor = monitor.take(snapshot(observer, Optional.empty()));
    show("the monitor", monitor, ViewControls.initial());
    TextStyle pipe = new TextStyle(false, true, OptionalInt.empty());
    monitor.shownChanges().forEach(it -> add("the monitor's log", lines(it.table(pipe))));
  }

  private void showDetails(AgentSynchronizer observer, WaitDiagnosis diagnosis) {
    ViewControls details =
        new ViewControls(
            ViewControls.Page.DETAILS,
            ViewControls.initial().order(),
            "",
            false,
            Optional.of(diagnosis.point().name()),
            0,
            false,
            Optional.empty(),
            Optional.empty());
    show(
        "the monitor's details", monitor.take(snapshot(observer, Optional.of(diagnosis))), details);
  }

  private PollResult snapshot(AgentSynchronizer observer, Optional<WaitDiagnosis> diagnosis) {
    Reports reports = InternalAccess.admin(observer).reports().inOnePass();
    return Snapshots.of(
        clock.now().wall(),
        reports.survey(),
        reports.agents().agents(),
        ProgressMark.NONE,
        diagnosis);
  }

  private void show(String source, MonitorState state, ViewControls controls) {
    for (int columns : List.of(80, 400)) {
      TextStyle style = new TextStyle(false, random.nextBoolean(), OptionalInt.of(columns));
      ScreenSize size = new ScreenSize(columns, 120);
      Instant now = clock.now().wall();
      add(source, lines(new MonitorView(state, controls, now, "", size, style).lines()));
    }
  }

  private static String lines(List<String> lines) {
    return String.join("\n", lines);
  }

  private void add(String source, String text) {
    screens.add(new Screen(source, readable(text), Reader.PIPE));
  }

  /** Undoes the escapes of HTML and of ASCII terminals, and the margin of a quoted error. */
  private static String readable(String output) {
    return output
        .replace("&#39;", "'")
        .replace("&quot;", "\"")
        .replace("\\u00fc", "\u00fc")
        .replace("\\u2026", "\u2026")
        .replace("\n  | ", "\n");
  }
}
