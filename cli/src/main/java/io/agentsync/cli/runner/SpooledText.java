package io.agentsync.cli.runner;

import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputFile;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.StoredPayload;
import io.agentsync.model.text.Text;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;

/**
 * Text from a stream that cannot be read twice. It goes to a private file, which stays unless the
 * text is delivered. A small text is also held in memory, in case the disk is full.
 */
public final class SpooledText {

  /** As much as any result can have, because endless output must not fill the disk. */
  static final int LARGEST_FILE = 16 * 1024 * 1024;

  private final Invocation call;
  private final String name;
  private final Path file;
  private final ByteArrayOutputStream head = new ByteArrayOutputStream();
  private int written;
  private long size;
  private Optional<String> writeError = Optional.empty();

  /**
   * Creates the file.
   *
   * @param name names the stream in errors
   */
  public SpooledText(Invocation call, String name) throws IOException {
    this.call = call;
    this.name = name;
    this.file = TemporaryFiles.forResult(call, ".txt");
  }

  public Path file() {
    return file;
  }

  void append(byte[] bytes) {
    size += bytes.length;
    head.write(bytes, 0, Math.min(bytes.length, TextSource.LONGEST + 1 - head.size()));
    if (writeError.isEmpty()) {
      try {
        int count = Math.min(bytes.length, LARGEST_FILE - written);
        Files.write(file, Arrays.copyOf(bytes, count), StandardOpenOption.APPEND);
        written += count;
        if (count < bytes.length) {
          writeError = Optional.of("at most %s are kept".formatted(Phrases.size(LARGEST_FILE)));
        }
      } catch (IOException e) {
        writeError =
            Optional.of(e instanceof NoSuchFileException ? "it was deleted" : OutputFile.reason(e));
      }
    }
  }

  public void appendAll(InputStream in) throws IOException {
    byte[] buffer = new byte[TextSource.LONGEST];
    for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
      append(Arrays.copyOf(buffer, count));
    }
  }

  /** Returns the text as a result. See {@link TextSource#read}. */
  public Object read() {
    return isAllInMemory() ? TextSource.decode(head.toByteArray(), name) : streamed(false);
  }

  Object readEvenIfBlank() {
    return isAllInMemory()
        ? TextSource.decodeEvenIfBlank(head.toByteArray(), name)
        : streamed(true);
  }

  private Object streamed(boolean mayBeBlank) {
    int largest = call.store().largestResult();
    if (size > largest) {
      throw TextSource.tooLarge(name, largest);
    }
    if (writeError.isPresent()) {
      throw TextSource.notSpooled(name, writeError.get());
    }
    StoredPayload result =
        TextSource.streamed(EncodedText.Source.of(file), name, largest, mayBeBlank);
    if (result.size() != size) {
      throw TextSource.notSpooled(name, "another program has changed it");
    }
    return result;
  }

  /** Returns the file, if it will stay with the whole text unless that is delivered. */
  Optional<Path> keptFile() {
    return writeError.isEmpty() && !isBlank() ? Optional.of(file) : Optional.empty();
  }

  private boolean isAllInMemory() {
    return head.size() <= TextSource.LONGEST;
  }

  private boolean isBlank() {
    return isAllInMemory() && head.toString(StandardCharsets.UTF_8).isBlank();
  }

  /** Says how to deliver the text later. */
  public Text redelivery(Redelivery again) {
    return writeError.isEmpty() ? again.ofTextFile(file) : again.ofPipedText();
  }

  /**
   * Deletes the file if the text was delivered or is blank, and otherwise says where the text is.
   *
   * @param lastResort receives the text if the file could not be written
   */
  public void settle(String worker, boolean delivered, OutputStream lastResort) {
    if (delivered || isBlank()) {
      delete();
    } else if (writeError.isEmpty()) {
      call.messages().printError("the output of %s is kept in %s".formatted(worker, file));
    } else if (isAllInMemory()) {
      call.messages()
          .printError(
              "cannot keep the output of %s in %s: %s. Printing it instead."
                  .formatted(worker, file, writeError.get()));
      print(lastResort);
    } else {
      call.messages()
          .printError(
              "only the beginning of the output of %s could be written to %s: %s"
                  .formatted(worker, file, writeError.get()));
    }
  }

  private void print(OutputStream out) {
    try {
      head.writeTo(out);
      delete();
    } catch (IOException e) {
      call.messages().printError("cannot print the output either: " + e.getMessage());
    }
  }

  private void delete() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      call.messages().printError("cannot delete %s: %s".formatted(file, OutputFile.reason(e)));
    }
  }
}
