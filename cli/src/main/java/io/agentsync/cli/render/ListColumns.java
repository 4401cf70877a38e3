package io.agentsync.cli.render;

import io.agentsync.cli.render.Table.Column;
import io.agentsync.model.SyncStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Defines the table of sync points that {@code list} and {@code monitor} share, so that both show
 * the same columns in the same way. To add a column for people, add it here; the fields for
 * programs are in {@link ModelFields}. RUN, GEN and LEAD appear only if some sync point needs them.
 *
 * @param points all sync points, including those that have no row on the screen
 */
public record ListColumns(List<SyncStatus> points, WaitingFor waits, Instant now, TextStyle style) {

  /**
   * A row of the table.
   *
   * @param alike the sync points that share it; the first one stands for all
   * @param tone the tone of a single ID
   */
  public record Row(List<SyncStatus> alike, Tone tone) {}

  /** Returns the table with these rows. */
  public Table table(List<Row> rows) {
    List<Column<Row>> columns = new ArrayList<>();
    columns.add(column("STATE", point -> SyncPointMark.of(point, waits, now).cell(point, style)));
    columns.add(new Column<>("SYNC POINT", ListColumns::ids));
    if (points.stream().anyMatch(point -> point.run().isPresent())) {
      columns.add(column("RUN", point -> Table.cell(point.run().orElse("-"))));
    }
    if (points.stream().anyMatch(point -> point.generation() > 1)) {
      columns.add(column("GEN", point -> Table.cell(Long.toString(point.generation()))));
    }
    if (points.stream().anyMatch(point -> gather(point).isPresent())) {
      columns.add(
          column(
              "LEAD", point -> gather(point).map(GatherPhrases::leadCell).orElse(Table.cell("-"))));
    }
    columns.add(column("ARRIVED", this::arrived));
    columns.add(column("WAITING FOR", waits::cell));
    columns.add(column("SINCE", point -> Table.cell(since(point))));
    columns.add(column("LEFT", point -> Table.cell(left(point))));
    return Table.of(columns, rows);
  }

  private static Column<Row> column(String header, Function<SyncStatus, Table.Cell> cell) {
    return new Column<>(header, row -> cell.apply(row.alike().get(0)));
  }

  private Optional<GatherPhrases> gather(SyncStatus point) {
    return waits.gathers().find(point).map(GatherPhrases::new);
  }

  private Table.Cell arrived(SyncStatus point) {
    return gather(point)
        .map(GatherPhrases::tallyCell)
        .orElseGet(() -> Table.cell(ModelFields.arrivals(point)));
  }

  private static Table.Cell ids(Row row) {
    return row.alike().size() == 1
        ? Table.shortened(row.tone(), row.alike().get(0).syncId())
        : Table.names(row.alike().stream().map(SyncStatus::syncId).toList());
  }

  private String since(SyncStatus point) {
    return SyncPointOrder.since(point)
        .map(then -> point.open() ? TimeText.since(then, now) : TimeText.ago(then, now))
        .orElse("-");
  }

  private String left(SyncStatus point) {
    return point
        .deadline()
        .filter(deadline -> point.open())
        .map(
            deadline ->
                deadline.isBefore(now)
                    ? "overdue"
                    : TimeText.length(Duration.between(now, deadline)))
        .orElse("-");
  }
}
