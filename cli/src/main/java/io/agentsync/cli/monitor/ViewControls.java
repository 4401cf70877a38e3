package io.agentsync.cli.monitor;

import io.agentsync.cli.render.list.SyncPointOrder;
import io.agentsync.model.report.ScopedName;
import java.util.List;
import java.util.Optional;

/**
 * What the user has selected by keys.
 *
 * @param filter part of the IDs or runs to show; empty for all
 * @param typing whether keys edit the filter
 * @param selected empty for the first sync point
 * @param scroll how many lines of the details are above the screen
 * @param copied the command that the last key has copied
 * @param ending how the user has ended the monitor, if so
 */
public record ViewControls(
    Page page,
    SyncPointOrder order,
    String filter,
    boolean typing,
    Optional<ScopedName> selected,
    int scroll,
    boolean paused,
    Optional<String> copied,
    Optional<MonitorEnd.Cause> ending) {

  /** The pages of the monitor. */
  public enum Page {
    LIST,
    DETAILS,
    HELP
  }

  /** Returns the state before any key. */
  public static ViewControls initial() {
    return new ViewControls(
        Page.LIST,
        SyncPointOrder.PROBLEMS,
        "",
        false,
        Optional.empty(),
        0,
        false,
        Optional.empty(),
        Optional.empty());
  }

  /** Returns the sync point of the details, while they are shown. */
  public Optional<ScopedName> focus() {
    return page == Page.DETAILS ? selected : Optional.empty();
  }

  /** Returns the index of the selection among the listed IDs. */
  int position(List<ScopedName> shown) {
    return Math.max(0, selected.map(shown::indexOf).orElse(0));
  }

  ViewControls onto(Page other) {
    return new ViewControls(
        other, order, filter, typing, selected, 0, paused, Optional.empty(), ending);
  }

  ViewControls sorted(SyncPointOrder other) {
    return new ViewControls(
        page, other, filter, typing, selected, scroll, paused, Optional.empty(), ending);
  }

  ViewControls filtered(String text, boolean stillTyping) {
    return new ViewControls(
        page, order, text, stillTyping, selected, scroll, paused, Optional.empty(), ending);
  }

  ViewControls selecting(Optional<ScopedName> id) {
    return new ViewControls(
        page, order, filter, typing, id, scroll, paused, Optional.empty(), ending);
  }

  ViewControls scrolled(int lines) {
    return new ViewControls(
        page, order, filter, typing, selected, lines, paused, Optional.empty(), ending);
  }

  ViewControls paused(boolean now) {
    return new ViewControls(
        page, order, filter, typing, selected, scroll, now, Optional.empty(), ending);
  }

  ViewControls copying(Optional<String> command) {
    return new ViewControls(page, order, filter, typing, selected, scroll, paused, command, ending);
  }

  ViewControls ended(MonitorEnd.Cause cause) {
    return new ViewControls(
        page,
        order,
        filter,
        typing,
        selected,
        scroll,
        paused,
        Optional.empty(),
        Optional.of(cause));
  }
}
