package io.agentsync;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.command.CommandBatch;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Programs that were written against a release compile and run with today's library. */
public class ReleasedApiTest {

  @Test
  void nothingThatProgramsUseOrExtendHasChanged() throws Exception {
    assertThat(PublicApi.breakingChanges(Path.of("target/classes"))).isEmpty();
  }

  @Test
  void aNewEnumConstantIsABreakingChange() {
    assertThat(changes(Old.Color.class, New.Color.class))
        .singleElement()
        .asString()
        .endsWith("has exactly the constants [RED]");
  }

  @Test
  void aNewRecordComponentIsABreakingChange_evenIfTheOldConstructorStays() {
    assertThat(changes(Old.Point.class, New.Point.class))
        .singleElement()
        .asString()
        .endsWith("has exactly the components [int x]");
  }

  @Test
  void aNewAbstractMethodIsABreakingChange_butANewMethodWithABodyIsNot() {
    assertThat(changes(Old.Task.class, New.Task.class))
        .singleElement()
        .asString()
        .endsWith("requires protected void stop()");
  }

  @Test
  void aMemberThatNeedsATypeOfTheToolIsNotReleased() {
    assertThat(toRelease(Set.of()))
        .anyMatch(fact -> fact.contains(" await("))
        .noneMatch(fact -> fact.contains("CommandBatch"));
  }

  @Test
  void aMemberThatNeedsATypeOfTheToolStays_ifAReleaseHasListedIt() {
    Set<String> released = PublicApi.of(New.Stage.class);

    assertThat(toRelease(released)).containsExactlyElementsOf(released);
  }

  private static List<String> toRelease(Set<String> released) {
    return PublicApi.toRelease(released, PublicApi.of(New.Stage.class), "io.agentsync"::equals);
  }

  private static List<String> changes(Class<?> released, Class<?> today) {
    Set<String> renamed =
        PublicApi.of(today).stream()
            .map(fact -> fact.replace("$New$", "$Old$"))
            .collect(Collectors.toSet());
    return PublicApi.breakingChanges(PublicApi.of(released), renamed);
  }

  /** Types as they were released. */
  public interface Old {
    enum Color {
      RED
    }

    record Point(int x) {}

    abstract class Task {}
  }

  /** The same types after a change. */
  public interface New {
    enum Color {
      RED,
      GREEN
    }

    record Point(int x, int y) {
      public Point(int x) {
        this(x, 0);
      }
    }

    abstract class Task {
      protected abstract void stop();

      public void start() {}
    }

    final class Stage {
      public void await(SyncJob job) {}

      public void awaitCommands(List<CommandBatch> batches) {}
    }
  }
}
