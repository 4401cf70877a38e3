package io.agentsync.cli.health;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.agentsync.cli.testing.Tool;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.model.Moment;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;

/** The check of {@link RealEndingsTest}, which can also run as a process in a container. */
public final class EndingCheck {
  private EndingCheck() {}

  /**
   * Returns a cell of that test's table.
   *
   * @param later how far the check's clock is ahead
   */
  static String verdict(Path store, boolean inJob, Duration later) {
    Tool tool = Tool.on(store).by(() -> plus(SystemTime.INSTANCE.now(), later));
    Tool.Ran check = tool.run("stats", "--check");
    if (check.code() > 1) {
      return check.toString().replace('\n', ' ');
    }
    if (!inJob) {
      return check.code() == 0 ? "quiet" : "alarm";
    }
    String outcome = tool.run("jobs", "--job=j", "--json").json().at("/jobs/0/outcome").asString();
    return outcome.toLowerCase(Locale.ROOT) + (check.code() == 0 ? "" : "!");
  }

  private static Moment plus(Moment now, Duration time) {
    return new Moment(now.wallAfter(time), now.domain(), now.nanos() + time.toNanos());
  }

  /** Answers each line with the arguments of {@link #verdict}, for stores below a directory. */
  public static void main(String[] args) throws IOException {
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      String[] words = line.split(" ", -1);
      System.out.println(
          verdict(
              Path.of(args[0], words[0]),
              Boolean.parseBoolean(words[1]),
              Duration.parse(words[2])));
    }
  }
}
