package io.agentsync.internal.session;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.MDC;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMDCAdapter;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOP_FallbackServiceProvider;
import org.slf4j.spi.MDCAdapter;

/**
 * Prints the warnings and errors of a process that has this class as {@code slf4j.provider}. A line
 * ends with the MDC's entry {@code request}, if there is one.
 */
public final class PrintedWarnings extends NOP_FallbackServiceProvider {

  private final MDCAdapter context = new BasicMDCAdapter();

  private static volatile boolean withInfo;

  /** Prints the level INFO too, from now on. */
  public static void includeInfo() {
    withInfo = true;
  }

  /** Runs a program that has to succeed, and returns its output with its warnings. */
  public static String outputOf(Class<?> main, String... arguments)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dslf4j.provider=" + PrintedWarnings.class.getName(),
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
    command.addAll(List.of(arguments));
    Process program = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (program.waitFor() != 0) {
      throw new AssertionError(output);
    }
    return output;
  }

  @Override
  public MDCAdapter getMDCAdapter() {
    return context;
  }

  @Override
  public ILoggerFactory getLoggerFactory() {
    return name -> new Printer();
  }

  private static final class Printer extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1L;

    @Override
    public boolean isTraceEnabled() {
      return false;
    }

    @Override
    public boolean isDebugEnabled() {
      return false;
    }

    @Override
    public boolean isInfoEnabled() {
      return withInfo;
    }

    @Override
    public boolean isWarnEnabled() {
      return true;
    }

    @Override
    public boolean isErrorEnabled() {
      return true;
    }

    @Override
    protected String getFullyQualifiedCallerName() {
      return Printer.class.getName();
    }

    @Override
    protected void handleNormalizedLoggingCall(
        Level level, Marker marker, String text, Object[] values, @Nullable Throwable thrown) {
      System.out.println(
          level
              + " "
              + MessageFormatter.basicArrayFormat(text, values)
              + (thrown == null ? "" : " " + thrown)
              + (MDC.get("request") == null ? "" : " [" + MDC.get("request") + "]"));
    }
  }
}
