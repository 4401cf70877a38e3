package io.agentsync.cli.testing;

import io.agentsync.admin.HealthCheck;
import io.agentsync.admin.ServiceHealth;
import io.agentsync.admin.StoreAdmin;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads the number of problems from every format that states it. */
public final class ProblemCounts {
  private static final String SUMMARY = "(?<=UNHEALTHY: |error, |errors, )(\\d+) (?:error|warning)";

  private ProblemCounts() {}

  /**
   * Returns the numbers by format. Spring lists at most ten failures, so there must not be more.
   */
  public static Map<String, Long> in(Tool tool, StoreAdmin service) {
    Map<String, Long> counts = new LinkedHashMap<>();
    counts.put("table", sum("(?m)^UNHEALTHY: (\\d+) problem", tool.run("stats", "--check").out()));
    counts.put(
        "plain",
        tool.run("stats", "--check", "-o", "plain")
            .out()
            .lines()
            .filter(it -> it.startsWith("unhealthy\t"))
            .count());
    counts.put(
        "JSON", (long) tool.run("stats", "--check", "--json").json().get("unhealthy").size());
    counts.put("Nagios", sum("\\| problems=(\\d+)", tool.run("stats", "-o", "nagios").out()));
    counts.put(
        "metrics",
        sum("(?m)^agent_sync_problems\\{.* (\\d+)$", tool.run("stats", "-o", "prometheus").out()));
    counts.put("monitor", sum(SUMMARY, tool.run("monitor", "--count=1").out()));
    ServiceHealth spring = ServiceHealth.read(service, HealthCheck.FORGET_AFTER);
    counts.put("Spring", (long) spring.causes().size() + spring.failures().size());
    counts.put("HTML", sum("<b>(\\d+)</b>problem", tool.run("explain", "-o", "html").out()));
    return counts;
  }

  private static long sum(String numbers, String output) {
    return Pattern.compile(numbers)
        .matcher(output)
        .results()
        .mapToLong(it -> Long.parseLong(it.group(1)))
        .sum();
  }
}
