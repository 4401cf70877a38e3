package io.agentsync.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.NoSuchFileException;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class FileErrorsTest {

  static Stream<Arguments> errorsWithoutAReason() {
    return Stream.of(
        Arguments.of(new NoSuchFileException("/store/a"), "no such file or directory"),
        Arguments.of(new DirectoryNotEmptyException("/store/a"), "directory not empty"),
        Arguments.of(new ClosedChannelException(), "input/output error"));
  }

  @ParameterizedTest
  @MethodSource("errorsWithoutAReason")
  void anErrorIsDescribedInWordsRatherThanByItsClass(IOException error, String reason) {
    assertThat(FileErrors.reason(error)).isEqualTo(reason);
  }
}
