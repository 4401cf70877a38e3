package io.agentsync.cli.command;

import io.agentsync.cli.render.list.StateFilter;
import io.agentsync.model.Liveness;
import io.agentsync.model.report.JobOutcome;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.ITypeConverter;

/**
 * Reads a value of a filter as any screen or format spells it, such as {@code TIMED_OUT} or {@code
 * timed out}.
 */
abstract class FilterWords<E extends Enum<E>> implements ITypeConverter<E> {

  private final Class<E> type;
  private final Map<String, E> synonyms;

  private FilterWords(Class<E> type, Map<String, E> synonyms) {
    this.type = type;
    this.synonyms = synonyms;
  }

  @Override
  public E convert(String word) {
    String name =
        word.toUpperCase(Locale.ROOT)
            .replace(' ', '_')
            .replace('-', '_')
            .replace("CANCELLED", "CANCELED");
    E synonym = synonyms.get(name);
    return synonym != null ? synonym : Enum.valueOf(type, name);
  }

  static final class OfState extends FilterWords<StateFilter> {
    OfState() {
      super(StateFilter.class, Map.of("RUNNING", StateFilter.OPEN));
    }
  }

  static final class OfOutcome extends FilterWords<JobOutcome> {
    OfOutcome() {
      super(JobOutcome.class, Map.of("COMPLETED", JobOutcome.GOOD, "ERROR", JobOutcome.FAILED));
    }
  }

  static final class OfStatus extends FilterWords<StatusFilter> {
    OfStatus() {
      super(StatusFilter.class, Map.of("FAILED", StatusFilter.ERROR));
    }
  }

  static final class OfLiveness extends FilterWords<Liveness> {
    OfLiveness() {
      super(Liveness.class, Map.of("DIED", Liveness.DEAD));
    }
  }
}
