package io.agentsync.cli.runner;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.model.text.Text;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The result of {@code exec --stdout} or {@code step}. The output of a command that was stopped or
 * sent a signal is never a result, because half of a text looks no different from a whole one.
 */
public final class PrintedResult implements CommandResult {

  static final Duration OTHER_WRITERS = Duration.ofSeconds(2);

  private final Invocation call;
  private final String agent;
  private final List<String> words;
  private final boolean ofStep;
  private final StderrTail tail = new StderrTail();
  private Optional<SpooledText> text = Optional.empty();
  private Optional<OutputRelay> relay = Optional.empty();
  private Optional<SignalWitness> witness = Optional.empty();
  private volatile Optional<String> signal = Optional.empty();

  /**
   * Why the output cannot be trusted. A signal after the end of the output does not change this.
   */
  private Optional<String> doubt = Optional.empty();

  private Optional<String> signalBeforeEnd = Optional.empty();
  private boolean mayBeNode;
  private boolean delivered;

  private PrintedResult(Invocation call, String agent, List<String> words, boolean ofStep) {
    this.words = words;
    this.call = call;
    this.agent = agent;
    this.ofStep = ofStep;
  }

  public static PrintedResult ofExec(Invocation call, String agent, List<String> command) {
    return new PrintedResult(call, agent, command, false);
  }

  /** A step's result may be blank, and what is not delivered never reaches standard output. */
  public static PrintedResult ofStep(Invocation call, String agent, List<String> command) {
    return new PrintedResult(call, agent, command, true);
  }

  @Override
  public void beforeCommand(ProcessBuilder command) throws IOException {
    SpooledText spool = new SpooledText(call, "its standard output");
    text = Optional.of(spool);
    mayBeNode = new BlockingNode(call).addTo(command.environment(), words);
    Consumer<byte[]> observer = spool::append;
    relay =
        Optional.of(
            OutputRelay.ofStdout(
                call,
                command,
                observer.andThen(tail::append),
                spool.file(),
                ofStep ? Redirect.DISCARD : Redirect.INHERIT,
                OutputRelay.stdoutCapacity(mayBeNode)));
    witness = Optional.of(new SignalWitness());
  }

  @Override
  public void commandStarted(Process command) {
    relay.orElseThrow().startChecking(new CutCheck.Writer(command.pid(), mayBeNode));
  }

  @Override
  public void onGroupSignal(Consumer<String> action) {
    witness.orElseThrow().onSignal(action);
  }

  @Override
  public void signaled(String name) {
    signal = Optional.of(name);
  }

  @Override
  public void commandEnded() throws InterruptedException {
    if (!relay.orElseThrow().finish(OTHER_WRITERS)) {
      call.messages().printError(stillOpen(agent));
    }
    signalBeforeEnd = witness.orElseThrow().finish().or(() -> signal);
    doubt = signalBeforeEnd.map("exec received SIG"::concat);
    if (doubt.isEmpty() && relay.orElseThrow().mayBeCut()) {
      doubt = Optional.of(fullPipe(ofStep ? "" : ", or use --text-file"));
    }
  }

  static String stillOpen(String command) {
    return "warning: %s has exited, but a background process still has its standard output open. What that process prints from now on is not part of the result."
        .formatted(command);
  }

  static String fullPipe(String otherWay) {
    return "it did not wait for its reader, and exited when the pipe was full (in Node, call process.stdout._handle.setBlocking(true) first%s)"
        .formatted(otherWay);
  }

  @Override
  public Optional<String> signal() {
    return signalBeforeEnd;
  }

  @Override
  public String endOfOutput() {
    return tail.text();
  }

  @Override
  public Optional<Object> read() {
    SpooledText spool = text.orElseThrow();
    if (doubt.isPresent()) {
      // After SIGHUP, there may be no terminal on which exec can name the file.
      throw CommandException.usage(
          "%s, so its standard output may be incomplete%s"
              .formatted(
                  doubt.get(), spool.keptFile().map(it -> "; it is kept in " + it).orElse("")));
    }
    return Optional.of(ofStep ? spool.readEvenIfBlank() : spool.read());
  }

  @Override
  public Text redelivery(Redelivery again) {
    return text.orElseThrow().redelivery(again);
  }

  @Override
  public void delivered() {
    delivered = true;
  }

  @Override
  public void close() {
    witness.ifPresent(SignalWitness::close);
    relay.ifPresent(OutputRelay::close);
    text.ifPresent(
        it -> it.settle(agent, delivered, ofStep ? call.console().err() : call.console().out()));
  }
}
