package io.agentsync.cli.monitor;

import io.agentsync.cli.monitor.ViewControls.Page;
import io.agentsync.cli.render.list.SyncPointOrder;
import io.agentsync.model.report.ScopedName;
import java.util.List;
import java.util.Optional;

/**
 * The effect of each key.
 *
 * @param controls the state before the key
 */
public record KeyBindings(ViewControls controls, Range range) {

  /** The sort orders that the {@code s} key cycles through. */
  private static final List<SyncPointOrder> ORDERS =
      List.of(
          SyncPointOrder.PROBLEMS, SyncPointOrder.ID, SyncPointOrder.AGE, SyncPointOrder.DEADLINE);

  /**
   * How far keys can move.
   *
   * @param shown the listed sync points, in order
   * @param selected the index of the selection among them
   * @param page lines that a page key moves
   * @param depth lines by which the details can be scrolled
   * @param remedy the suggested command for the selected sync point
   */
  public record Range(
      List<ScopedName> shown, int selected, int page, int depth, Optional<String> remedy) {}

  /** Returns the state after a key. */
  public ViewControls press(Key key) {
    if (key.kind() == Key.Kind.INTERRUPT) {
      return controls.ended(MonitorEnd.Cause.INTERRUPTED);
    }
    if (controls.typing()) {
      return typed(key);
    }
    if (key.kind() == Key.Kind.TEXT && key.character() == 'q') {
      return controls.ended(MonitorEnd.Cause.QUIT);
    }
    return switch (controls.page()) {
      case LIST -> onList(key);
      case DETAILS -> onDetails(key);
      case HELP -> controls.onto(Page.LIST);
    };
  }

  /** Edits the filter, where every letter is text, even {@code q}. */
  private ViewControls typed(Key key) {
    String filter = controls.filter();
    return switch (key.kind()) {
      case TEXT -> controls.filtered(filter + key.character(), true);
      case BACKSPACE ->
          filter.isEmpty()
              ? controls.filtered("", false)
              : controls.filtered(filter.substring(0, filter.length() - 1), true);
      case ENTER -> controls.filtered(filter, false);
      case ESCAPE -> controls.filtered("", false);
      default -> moved(key);
    };
  }

  private ViewControls onList(Key key) {
    return switch (key.kind()) {
      case TEXT -> command(key.character());
      case ENTER -> details();
      case ESCAPE -> controls.filtered("", false).selecting(Optional.empty());
      default -> moved(key);
    };
  }

  private ViewControls onDetails(Key key) {
    int top = controls.scroll();
    return switch (key.kind()) {
      case UP -> scrolled(top - 1);
      case DOWN -> scrolled(top + 1);
      case PAGE_UP -> scrolled(top - range.page());
      case PAGE_DOWN -> scrolled(top + range.page());
      case HOME -> scrolled(0);
      case END -> scrolled(range.depth());
      case ENTER, ESCAPE, BACKSPACE -> controls.onto(Page.LIST);
      case TEXT ->
          switch (key.character()) {
            case 'k' -> scrolled(top - 1);
            case 'j' -> scrolled(top + 1);
            case 'p' -> controls.paused(!controls.paused());
            case 'c' -> controls.copying(range.remedy());
            case '?' -> controls.onto(Page.HELP);
            default -> controls;
          };
      default -> controls;
    };
  }

  private ViewControls scrolled(int lines) {
    return controls.scrolled(Math.max(0, Math.min(range.depth(), lines)));
  }

  private ViewControls command(char letter) {
    return switch (letter) {
      case 'p' -> controls.paused(!controls.paused());
      case 'c' -> controls.copying(range.remedy());
      case 's' ->
          controls.sorted(ORDERS.get((ORDERS.indexOf(controls.order()) + 1) % ORDERS.size()));
      case 'f', '/' -> controls.filtered(controls.filter(), true);
      case 'k' -> moved(Key.of(Key.Kind.UP));
      case 'j' -> moved(Key.of(Key.Kind.DOWN));
      case '?' -> controls.onto(Page.HELP);
      default -> controls;
    };
  }

  private ViewControls details() {
    List<ScopedName> shown = range.shown();
    return shown.isEmpty()
        ? controls
        : controls.selecting(Optional.of(shown.get(range.selected()))).onto(Page.DETAILS);
  }

  private ViewControls moved(Key key) {
    List<ScopedName> shown = range.shown();
    int at = range.selected();
    int last = shown.size() - 1;
    int to =
        switch (key.kind()) {
          case UP -> at - 1;
          case DOWN -> at + 1;
          case PAGE_UP -> at - range.page();
          case PAGE_DOWN -> at + range.page();
          case HOME -> 0;
          case END -> last;
          default -> -1;
        };
    boolean moves =
        switch (key.kind()) {
          case UP, DOWN, PAGE_UP, PAGE_DOWN, HOME, END -> true;
          default -> false;
        };
    return !moves || shown.isEmpty()
        ? controls
        : controls.selecting(Optional.of(shown.get(Math.min(last, Math.max(0, to)))));
  }
}
