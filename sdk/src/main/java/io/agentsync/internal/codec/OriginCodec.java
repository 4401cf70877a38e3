package io.agentsync.internal.codec;

import io.agentsync.internal.syncpoint.OriginRecord;
import io.agentsync.internal.syncpoint.OriginRecord.Called;
import io.agentsync.internal.syncpoint.OriginRecord.LaterFormat;
import io.agentsync.internal.syncpoint.OriginRecord.MadeFrom;
import io.agentsync.internal.syncpoint.OriginRecord.Revise;
import io.agentsync.model.report.CommandWork;
import io.agentsync.model.report.CommandWork.Write;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.Origin.Effect;
import io.agentsync.model.report.Origin.NamedFile;
import io.agentsync.model.report.Origin.Place;
import io.agentsync.model.report.StageCall;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Converts the records about the origins of results, on behalf of {@link GatherRecordCodec}. */
final class OriginCodec {

  /** The format of a gather's journal from its first {@link Revise} on. */
  static final long REVISED = 3;

  private static final String SIGNS = "<>*+!";

  /** Stands for any effect but reading, where a list gives what a command has found. */
  private static final char WRITTEN = '>';

  /** One item of a list: a key, a sign and a version. */
  private record Item(String key, char sign, String version) {

    Effect effect() {
      return switch (sign) {
        case '<' -> Effect.READ;
        case '*' -> Effect.CREATED;
        case '!' -> Effect.REWRITTEN;
        default -> version.isEmpty() ? Effect.CREATED : Effect.APPENDED;
      };
    }
  }

  private OriginCodec() {}

  /** Reads the rest of an evidence record, or returns null if that is about something else. */
  static @Nullable OriginRecord readEvidence(String op, String agent, FieldReader in)
      throws DamagedRecordException {
    Origin origin = readOrigin(in);
    if (!origin.isEmpty()) {
      return new MadeFrom(op, agent, origin, in.moment());
    }
    Optional<String> environment = in.optionalText("environment");
    if (environment.isEmpty()) {
      return null;
    }
    StageCall call = new StageCall(in.number("resumed"), environment.get());
    return new Called(op, agent, in.optionalFlag("ofLead"), call, in.moment());
  }

  static Origin readOrigin(FieldReader in) throws DamagedRecordException {
    List<Item> found = items(in, "files");
    Optional<String> directory = in.optionalText("directory");
    FieldReader made = in.findObject("made");
    if (made == null) {
      if (found.isEmpty() && directory.isEmpty()) {
        return Origin.NONE;
      }
      made = FieldReader.of(Map.of());
    }
    Map<String, NamedFile> files = new HashMap<>();
    found.forEach(it -> files.put(it.key(), asFound(it)));
    items(made, "inside").forEach(it -> files.put(it.key(), asFound(it)));
    for (Item left : items(made, "left")) {
      files.computeIfPresent(
          left.key(), (key, it) -> new NamedFile(it.found(), left.version(), left.effect()));
    }
    return new Origin(
        new Place(directory, made.optionalText("own"), made.optionalText("worktree")),
        files,
        made.optionalText("input"),
        made.optionalFlag("kept"),
        made.find("from") == null ? Optional.empty() : Optional.of(work(made)));
  }

  private static NamedFile asFound(Item item) {
    return item.sign() == WRITTEN
        ? new NamedFile(item.version(), NamedFile.UNKNOWN, item.effect())
        : NamedFile.read(item.version());
  }

  private static CommandWork work(FieldReader made) throws DamagedRecordException {
    List<Write> writes = new ArrayList<>();
    for (Item it : items(made, "wrote")) {
      int half = it.key().length() / 2;
      writes.add(
          new Write(
              it.key().substring(0, half), it.key().substring(half), it.effect(), it.version()));
    }
    return new CommandWork(made.countOrZero("run"), made.number("from"), made.number("to"), writes);
  }

  private static List<Item> items(FieldReader in, String name) throws DamagedRecordException {
    String text = in.optionalText(name).orElse(null);
    if (text == null) {
      return List.of();
    }
    List<Item> items = new ArrayList<>();
    for (String item : text.split(" ", -1)) {
      int at = 0;
      while (at < item.length() && SIGNS.indexOf(item.charAt(at)) < 0) {
        at++;
      }
      if (at == 0 || at == item.length()) {
        throw new DamagedRecordException("has an entry in \"%s\" without a key".formatted(name));
      }
      items.add(new Item(item.substring(0, at), item.charAt(at), item.substring(at + 1)));
    }
    return items;
  }

  static Revise readRevise(FieldReader in) throws DamagedRecordException {
    return new Revise(
        in.id("op"),
        in.positive("attempt"),
        in.constant("how", Revise.How.values(), null),
        in.agents("workers"),
        in.moment());
  }

  static void write(FieldWriter out, Origin origin) {
    if (origin.isEmpty()) {
      return;
    }
    List<Item> words = new ArrayList<>();
    List<Item> inside = new ArrayList<>();
    List<Item> left = new ArrayList<>();
    new TreeMap<>(origin.files())
        .forEach((key, file) -> {
          (key.chars().allMatch(Character::isDigit) ? words : inside)
              .add(new Item(key, file.written() ? WRITTEN : sign(Effect.READ), file.found()));
          if (file.written()) {
            left.add(new Item(key, sign(file.effect()), file.left()));
          }
        });
    put(out, "files", words);
    out.put("directory", origin.place().directory()).begin("made");
    put(out, "inside", inside);
    put(out, "left", left);
    out.put("own", origin.place().own()).put("worktree", origin.place().worktree());
    out.put("input", origin.input()).putIfTrue("kept", origin.kept());
    origin.work().ifPresent(it -> write(out, it));
    out.end();
  }

  private static void write(FieldWriter out, CommandWork work) {
    List<Item> writes = new ArrayList<>();
    for (Write it : work.writes()) {
      writes.add(new Item(it.path() + it.relativePath(), sign(it.effect()), it.left()));
    }
    if (work.run() > 0) {
      out.put("run", work.run());
    }
    put(out.put("from", work.from()).put("to", work.to()), "wrote", writes);
  }

  private static char sign(Effect effect) {
    return switch (effect) {
      case READ -> '<';
      case CREATED -> '*';
      case APPENDED -> '+';
      case REWRITTEN -> '!';
    };
  }

  private static void put(FieldWriter out, String name, List<Item> items) {
    if (!items.isEmpty()) {
      StringBuilder text = new StringBuilder();
      items.forEach(it -> text.append(' ').append(it.key()).append(it.sign()).append(it.version()));
      out.put(name, text.substring(1));
    }
  }

  /** Writes all fields but the time. */
  static void write(FieldWriter out, OriginRecord record) {
    switch (record) {
      case MadeFrom it ->
          write(
              out.put("kind", "evidence").put("op", it.op()).put("agent", it.agent()), it.origin());
      case Called it -> {
        out.put("kind", "evidence").put("op", it.op()).put("agent", it.agent());
        out.put("environment", it.call().environment()).put("resumed", it.call().run());
        out.putIfTrue("ofLead", it.ofLead());
      }
      case Revise it -> {
        out.put("kind", "revise").put("op", it.op()).put("attempt", it.attempt());
        out.put("how", it.how().name()).put("workers", it.workers());
      }
      case LaterFormat it ->
          out.put("kind", FieldWriter.HEAD).put("version", REVISED).put("op", it.op());
    }
  }
}
