package io.agentsync.cli.runner;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.OutputFile;
import io.agentsync.cli.text.Pieces;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * A text in a file, which is decoded on each use.
 *
 * @param name names the source in errors
 * @param invalid returns the error for the number of a line that cannot be decoded
 */
public record EncodedText(
    Source source, Charset charset, String name, LongFunction<CommandException> invalid)
    implements Pieces {

  private static final int CHUNK = 32 * 1024;

  /** Bytes that can be read more than once. */
  public interface Source {

    InputStream open() throws IOException;

    static Source of(Path file) {
      return () -> new FileInputStream(file.toFile());
    }
  }

  @Override
  public void writeTo(Consumer<String> out) {
    CharsetDecoder decoder = charset.newDecoder();
    ByteBuffer bytes = ByteBuffer.allocate(CHUNK);
    CharBuffer text = CharBuffer.allocate(CHUNK);
    long line = 1;
    try (InputStream in = source.open()) {
      for (boolean end = false; !end; bytes.compact()) {
        int count = in.read(bytes.array(), bytes.position(), bytes.remaining());
        end = count < 0;
        bytes.position(bytes.position() + Math.max(0, count)).flip();
        boolean failed = decoder.decode(bytes, text.clear(), end).isError();
        String piece = text.flip().toString();
        for (int at = piece.indexOf('\n'); at >= 0; at = piece.indexOf('\n', at + 1)) {
          line++;
        }
        if (failed) {
          throw invalid.apply(line);
        }
        out.accept(piece);
      }
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  CommandException unreadable(IOException failure) {
    return CommandException.usage("cannot read %s: %s".formatted(name, OutputFile.reason(failure)));
  }
}
