package io.agentsync.cli.command;

import io.agentsync.cli.command.agent.ArriveCommand;
import io.agentsync.cli.command.agent.DeliverCommand;
import io.agentsync.cli.command.agent.ExecCommand;
import io.agentsync.cli.command.agent.FanoutCommand;
import io.agentsync.cli.command.agent.GatherCommand;
import io.agentsync.cli.command.agent.PhasesCommand;
import io.agentsync.cli.command.agent.RegistrationCommand;
import io.agentsync.cli.command.agent.StepCommand;
import io.agentsync.cli.command.agent.SyncCommand;
import io.agentsync.cli.command.agent.WaitCommand;
import io.agentsync.cli.command.agent.WithdrawCommand;
import io.agentsync.cli.help.HelpText;
import io.agentsync.cli.help.SubcommandGroup;
import io.agentsync.cli.invocation.Console;
import io.agentsync.cli.invocation.GlobalOptions;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OptionValues;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/**
 * Builds the parser for {@code sync-diag}: the root command, which prints the overview, and its
 * subcommands.
 *
 * <p>Building every subcommand takes longer than running most of them, so the tool first builds
 * only the ones that the arguments name. It needs the full tree only for help, completion and usage
 * errors.
 *
 * <p>To add a subcommand, write its class, add it to a {@link SubcommandGroup} and to {@code
 * command}, and give it an example in {@code HelpExamples}.
 */
public final class CommandTree {

  /** All subcommands, in the order of the help. */
  static final List<String> SUBCOMMANDS = allSubcommands();

  /** The subcommands whose arguments are a name, and then a command to run. */
  public static final List<String> RUN_A_COMMAND = List.of("exec", "phases", "step", "fanout");

  private CommandTree() {}

  /** Returns a command line that can be executed once. */
  public static CommandLine of(Console console, GlobalOptions options) {
    return of(console, options, SUBCOMMANDS);
  }

  /**
   * Returns the subcommands that these arguments may mean: those that they contain as a word or
   * flag.
   */
  public static List<String> namedIn(List<String> arguments) {
    int end = arguments.indexOf("--");
    List<String> named = new ArrayList<>();
    for (String argument : end < 0 ? arguments : arguments.subList(0, end)) {
      int equals = argument.indexOf('=');
      String flag = equals < 0 ? argument : argument.substring(0, equals);
      String name = flag.startsWith("--") ? flag.substring(2) : flag;
      if (name.equals("help") || name.equals("__complete")) {
        return SUBCOMMANDS;
      }
      if (SUBCOMMANDS.contains(name) && !named.contains(name)) {
        named.add(name);
      }
    }
    return named;
  }

  /** Returns a command line that has only the given subcommands, which is faster to build. */
  public static CommandLine of(Console console, GlobalOptions options, List<String> subcommands) {
    Invocation call = new Invocation(console, options);
    CommandLine root = new CommandLine(new OverviewCommand(options, call));
    for (String subcommand : subcommands) {
      root.addSubcommand(command(subcommand, call));
    }
    // Its warnings are about quotes in values, which have no meaning here.
    CommandLine.tracer().setLevel(CommandLine.TraceLevel.OFF);
    OptionValues values = new OptionValues();
    root.getCommandSpec().preprocessor(values);
    root.getSubcommands()
        .values()
        .forEach(subcommand -> subcommand.getCommandSpec().preprocessor(values));
    return root.setExpandAtFiles(false)
        .setAllowOptionsAsOptionParameters(true)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setAllowSubcommandsAsOptionParameters(true);
  }

  /** Returns the help of the tool or of one subcommand. */
  public static String help(CommandLine subcommand) {
    return HelpText.of(subcommand);
  }

  private static List<String> allSubcommands() {
    List<String> names = new ArrayList<>();
    for (SubcommandGroup group : SubcommandGroup.values()) {
      names.addAll(group.names());
    }
    names.add("__complete");
    return List.copyOf(names);
  }

  private static Object command(String subcommand, Invocation call) {
    return switch (subcommand) {
      case "jobs" -> new JobsCommand(call);
      case "list" -> new ListCommand(call);
      case "monitor" -> new MonitorCommand(call);
      case "stats" -> new StatsCommand(call);
      case "diagnose" -> new DiagnoseCommand(call);
      case "explain" -> new ExplainCommand(call);
      case "sync" -> new SyncCommand(call);
      case "phases" -> new PhasesCommand(call);
      case "arrive" -> new ArriveCommand(call);
      case "wait" -> new WaitCommand(call);
      case "withdraw" -> new WithdrawCommand(call);
      case "deliver" -> new DeliverCommand(call);
      case "gather" -> new GatherCommand(call);
      case "step" -> new StepCommand(call);
      case "fanout" -> new FanoutCommand(call);
      case "resume" -> new ResumeCommand(call);
      case "cancel" -> new CancelCommand(call);
      case "redo" -> new RedoCommand(call);
      case "reopen" -> new ReopenCommand(call);
      case "force" -> new RepairCommand.Force(call);
      case "abort" -> new RepairCommand.Abort(call);
      case "excuse" -> new RepairCommand.Excuse(call);
      case "extend" -> new RepairCommand.Extend(call);
      case "registry" -> new RegistryCommand(call);
      case "register" -> new RegistrationCommand.Register(call);
      case "heartbeat" -> new RegistrationCommand.Heartbeat(call);
      case "status" -> new RegistrationCommand.Status(call);
      case "deregister" -> new RegistrationCommand.Deregister(call);
      case "exec" -> new ExecCommand(call);
      case "mcp" -> new McpCommand(call);
      case "setup" -> new SetupCommand(call);
      case "cleanup" -> new CleanupCommand(call);
      case "doctor" -> new DoctorCommand(call);
      case "help" -> new HelpCommand(call);
      case "__complete" -> new CompletionCommand(call);
      default -> throw new IllegalArgumentException(subcommand);
    };
  }
}
