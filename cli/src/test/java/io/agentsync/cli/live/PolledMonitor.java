package io.agentsync.cli.live;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.monitor.MonitorState;
import io.agentsync.cli.monitor.MonitorView;
import io.agentsync.cli.monitor.ScreenSize;
import io.agentsync.cli.monitor.ViewControls;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Tally;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** A monitor with {@code --notify}, which polls when a test tells it to. */
public final class PolledMonitor {

  private final StorePoller poller;
  private final List<String> failures = new ArrayList<>();
  private MonitorState state = MonitorState.of("store");

  public PolledMonitor(AgentSynchronizer sync, TimeSource time, String command) {
    CauseNotifier notifier = new CauseNotifier(command, sync.location(), true, failures::add);
    poller = new StorePoller(sync, any -> sync, time, Optional.of(notifier));
  }

  /** Polls, and returns the verdict in the headline, or an empty string. */
  public String poll() {
    state = state.take(poller.poll(Optional.empty()));
    return state.health().map(Tally::summary).orElse("");
  }

  /** Returns the words for the changes that the last poll has found. */
  public List<String> changes() {
    return state.changes().stream().map(it -> it.words().toString()).toList();
  }

  /** Returns the screen after the last poll. */
  public String screen() {
    return screen(new ScreenSize(120, 40));
  }

  public String screen(ScreenSize size) {
    TextStyle style = new TextStyle(false, true, OptionalInt.of(size.columns()));
    Instant now = state.seen().orElseThrow().at();
    return String.join(
        "\n", new MonitorView(state, ViewControls.initial(), now, "", size, style).lines());
  }

  /** Returns the kind and the sync point of each change that the last poll has found. */
  public List<String> events() {
    return state.changes().stream()
        .map(it -> it.kind() + it.about().map(wait -> " " + wait.status().syncId()).orElse(""))
        .toList();
  }

  /** Returns what the monitor has said about failures of the command. */
  public List<String> failures() {
    return failures;
  }
}
