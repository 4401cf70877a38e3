package io.agentsync.internal.registry;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The registrations of one start of an agent. Under {@code exec}, there are several. */
public record WholeStart(List<RegistrationPeriod> periods) {

  /** Divides an agent's registrations, oldest first, into its starts. */
  public static List<WholeStart> of(List<RegistrationPeriod> periods) {
    List<WholeStart> starts = new ArrayList<>();
    int first = 0;
    for (int i = 0; i < periods.size(); i++) {
      if (i == periods.size() - 1 || !periods.get(i).wasHandedOver()) {
        starts.add(new WholeStart(periods.subList(first, i + 1)));
        first = i + 1;
      }
    }
    return starts;
  }

  public Instant from() {
    return periods.getFirst().from();
  }

  public RegistrationPeriod last() {
    return periods.getLast();
  }

  /** Returns when it was refused because its job had completed (JOB-17). */
  public Optional<Instant> refusedAt() {
    return periods.stream().flatMap(it -> it.refusedAt().stream()).findFirst();
  }
}
