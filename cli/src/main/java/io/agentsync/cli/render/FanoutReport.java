package io.agentsync.cli.render;

import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.Pieces;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.cli.text.TextStyle;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The outcome of {@code fanout}: the outcome of its gather, in terms of the inputs.
 *
 * @param inputs in their order
 */
public record FanoutReport(GatherReport gather, List<Input> inputs) {

  /** An input as the user wrote it, and the name of its worker. */
  public record Input(String text, String worker) {

    /** Returns the line that {@code -o jsonl} prints for this input's success. */
    public JsonFields line(String id, Optional<?> result) {
      return GatherFields.line(id, worker, result).put("input", text);
    }
  }

  private String id() {
    return gather.outcome().syncId();
  }

  private Stream<Input> succeeded() {
    return inputs.stream().filter(it -> gather.status().succeeded().contains(it.worker()));
  }

  /** Returns the results in the order of the inputs, each ending in a line break unless empty. */
  public Pieces results() {
    return out -> succeeded().forEach(it -> gather.textOf(it.worker()).terminated().writeTo(out));
  }

  /** Returns the formats for programs. The format for people is {@link #results}. */
  public Report forPrograms() {
    return new Report() {
      @Override
      public List<String> table(TextStyle style) {
        return gather.table(style);
      }

      @Override
      public List<String> plain() {
        return plainText().joined().lines().toList();
      }

      @Override
      public Pieces plainText() {
        return out ->
            inputs.forEach(
                it ->
                    gather
                        .plainLine(it.worker())
                        .then("\t" + PlainLine.of(it.text()) + "\n")
                        .writeTo(out));
      }

      @Override
      public JsonFields json() {
        return withInputs(gather.json());
      }

      @Override
      public List<JsonFields> jsonLines() {
        Map<String, Object> results = gather.outcome().payloads();
        return Stream.concat(
                succeeded().map(it -> it.line(id(), Optional.ofNullable(results.get(it.worker())))),
                Stream.of(outcomeLine()))
            .toList();
      }
    };
  }

  /** Returns the last line of {@code -o jsonl}. */
  public JsonFields outcomeLine() {
    return withInputs(gather.outcomeLine());
  }

  private JsonFields withInputs(JsonFields fields) {
    return fields.put(
        "inputs",
        inputs.stream()
            .map(it -> new JsonFields().put("input", it.text()).put("worker", it.worker()))
            .toList());
  }
}
