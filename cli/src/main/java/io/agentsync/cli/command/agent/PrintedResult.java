package io.agentsync.cli.command.agent;

import io.agentsync.cli.invocation.Invocation;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * The result of {@code exec --stdout}. The output of a stopped command never counts as finished,
 * because half of a text looks no different from a whole one.
 */
final class PrintedResult implements CommandResult {

  private static final Duration OTHER_WRITERS = Duration.ofSeconds(2);

  private final Invocation call;
  private final String agent;
  private Optional<SpooledText> text = Optional.empty();
  private Optional<OutputRelay> relay = Optional.empty();
  private boolean delivered;

  PrintedResult(Invocation call, String agent) {
    this.call = call;
    this.agent = agent;
  }

  @Override
  public void beforeCommand(ProcessBuilder command) throws IOException {
    SpooledText spool = new SpooledText(call, "its standard output");
    text = Optional.of(spool);
    relay = Optional.of(OutputRelay.ofStdout(call, command, spool::append, spool.file()));
  }

  @Override
  public void commandStarted() {
    relay.orElseThrow().start();
  }

  @Override
  public void commandEnded() throws InterruptedException {
    if (!relay.orElseThrow().finish(OTHER_WRITERS)) {
      call.printError(
          "warning: %s has exited, but a background process still has its standard output open. What that process prints from now on is not part of the result."
              .formatted(agent));
    }
  }

  @Override
  public Optional<Object> read() {
    return Optional.of(text.orElseThrow().read());
  }

  @Override
  public String redelivery(Redelivery again) {
    return text.orElseThrow().redelivery(again);
  }

  @Override
  public void delivered() {
    delivered = true;
  }

  @Override
  public void close() {
    relay.ifPresent(OutputRelay::close);
    text.ifPresent(it -> it.settle(agent, delivered));
  }
}
