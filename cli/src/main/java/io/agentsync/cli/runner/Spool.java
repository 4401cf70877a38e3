package io.agentsync.cli.runner;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.agentsync.cli.invocation.Invocation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** A temporary file without a name, so that not even SIGKILL can leave it behind. */
public final class Spool implements EncodedText.Source, AutoCloseable {

  private static final int CHUNK = 64 * 1024;

  private final FileChannel file;

  public Spool(Invocation call) throws IOException {
    // Except on Windows, this option unlinks the file immediately.
    file = FileChannel.open(TemporaryFiles.forResult(call, ""), READ, WRITE, DELETE_ON_CLOSE);
  }

  public void append(byte[] bytes) throws IOException {
    for (int done = 0; done < bytes.length; ) {
      done += file.write(ByteBuffer.wrap(bytes, done, Math.min(CHUNK, bytes.length - done)));
    }
  }

  /** Appends a stream until the file exceeds a limit, and returns whether it has stayed within. */
  public boolean appendAll(InputStream in, long limit) throws IOException {
    while (file.size() <= limit) {
      byte[] bytes = in.readNBytes(CHUNK);
      if (bytes.length == 0) {
        return true;
      }
      append(bytes);
    }
    return false;
  }

  @Override
  public InputStream open() {
    return new InputStream() {
      private long position;

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = file.read(ByteBuffer.wrap(bytes, offset, length), position);
        position += Math.max(0, count);
        return count;
      }

      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
      }
    };
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException e) {
      // Nothing in it is needed any longer.
    }
  }
}
