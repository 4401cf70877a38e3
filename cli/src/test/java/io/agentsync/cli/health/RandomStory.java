package io.agentsync.cli.health;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A random sequence of the steps of {@code health-situations.txt}. */
record RandomStory(Plot.Setting setting, List<String> steps) {
  private static final int SHORTEST = 5;
  private static final int LONGEST = 30;

  static RandomStory of(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Episode episode = Episode.of(seed);
    Plot.Setting setting =
        Stream.generate(() -> setting(random)).filter(episode::fits).findFirst().orElseThrow();
    return new RandomStory(setting, new Writer(setting, random).write(episode));
  }

  private static Plot.Setting setting(SplittableRandom random) {
    boolean inJob = random.nextInt(5) < 2;
    return new Plot.Setting(
        pick(
            List.of(Plot.Shape.TEAM, Plot.Shape.TEAM, Plot.Shape.BARRIER, Plot.Shape.SERVICE),
            random),
        pick(List.of(SiteAgent.Kind.values()), random),
        inJob,
        !inJob && random.nextBoolean(),
        random.nextInt(3) == 0);
  }

  /**
   * If all steps were equally likely, nothing would happen often enough to add up. So each story
   * has its own favorite steps, its own unlucky agent, and an operator who is more or less watchful
   * and quick to repair.
   */
  private static final class Writer {
    private final SplittableRandom random;
    private final Plot plot;
    private final List<String> steps = new ArrayList<>();
    private final Map<String, Integer> weights =
        new HashMap<>(Map.of("cancel", 1, "excuse", 16, "arrives", 12, "work", 6));
    private final String unlucky;

    Writer(Plot.Setting setting, SplittableRandom random) {
      this.random = random;
      this.plot = new Plot(setting);
      this.unlucky = pick(setting.agents(), random);
    }

    List<String> write(Episode episode) {
      int length = random.nextInt(SHORTEST, LONGEST + 1);
      double checks = pick(List.of(0.0, 0.2, 0.9), random);
      double repairs = pick(List.of(0.1, 0.3, 0.9), random);
      double repeats = pick(List.of(0.0, 0.3, 0.8), random);
      // Some stories leave their last faults alone, to show what becomes of a fault that lasts.
      int repairsUntil = checks > 0.5 ? length - SHORTEST : length;
      int episodeAt = episode == Episode.NONE ? length : random.nextInt(SHORTEST);
      String previous = "";
      while (steps.size() < length) {
        if (steps.size() >= episodeAt) {
          play(episode);
          episodeAt = length;
          continue;
        }
        String step;
        if (!plot.repair().isEmpty()
            && steps.size() < repairsUntil
            && random.nextDouble() < repairs) {
          step = plot.repair().get(0);
        } else {
          boolean again =
              plot.possibleSteps().contains(previous)
                  && !steps.get(steps.size() - 1).equals(previous)
                  && previous.contains(unlucky + " ")
                  && !previous.contains("announces");
          step = again && random.nextDouble() < repeats ? previous : choose();
          previous = step;
        }
        take(step);
        if (!step.matches("look|later.*")
            && random.nextDouble() < checks
            && plot.possibleSteps().contains("look")) {
          take("look");
        }
      }
      return steps;
    }

    private void play(Episode episode) {
      while (!plot.repair().isEmpty()) {
        take(plot.repair().get(0));
      }
      String crash = pick(List.of("dies", "throws no-quota"), random);
      episode.steps(plot.setting, unlucky, crash).forEach(this::takeIfPossible);
      // Some alarms take two checks, a minute apart.
      List.of("look", "later 2m").forEach(this::takeIfPossible);
    }

    private void takeIfPossible(String step) {
      if (plot.possibleSteps().contains(step)) {
        take(step);
      }
    }

    private void take(String step) {
      plot.take(step);
      steps.add(step);
    }

    private String choose() {
      Map<String, List<String>> byVerb =
          new TreeMap<>(
              plot.possibleSteps().stream().collect(Collectors.groupingBy(RandomStory::verb)));
      List<String> verbs = new ArrayList<>();
      for (String verb : byVerb.keySet()) {
        int weight = weights.computeIfAbsent(verb, any -> pick(List.of(1, 1, 4, 12), random));
        verbs.addAll(Collections.nCopies(weight, verb));
      }
      List<String> alike = byVerb.get(pick(verbs, random));
      List<String> ofUnlucky =
          alike.stream().filter(it -> it.startsWith(unlucky) != it.endsWith("arrives")).toList();
      return pick(ofUnlucky.isEmpty() || random.nextInt(3) == 0 ? alike : ofUnlucky, random);
    }
  }

  private static String verb(String step) {
    String[] words = step.split(" ", -1);
    return step.matches("look|work|later.*|unwatched.*")
        ? words[0]
        : (words[0].contains(",") ? "all " : "") + words[1];
  }

  static <T> T pick(List<T> choices, SplittableRandom random) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Removes steps for as long as the story stays possible, and still fails. */
  RandomStory shrink(Predicate<RandomStory> fails) {
    return new RandomStory(
        setting,
        shrink(
            steps,
            it -> Plot.after(setting, it).isPresent() && fails.test(new RandomStory(setting, it))));
  }

  static List<String> shrink(List<String> steps, Predicate<List<String>> fails) {
    for (int size : List.of(8, 4, 2, 1)) {
      for (int from = steps.size() - size; from >= 0; from -= Math.max(1, size / 2)) {
        List<String> fewer = new ArrayList<>(steps);
        fewer.subList(from, from + size).clear();
        if (fails.test(fewer)) {
          return shrink(fewer, fails);
        }
      }
    }
    return steps;
  }

  /** Returns the story as the lines of a situation in the table. */
  @Override
  public String toString() {
    return Stream.of(
            setting.checkOptions().strip(),
            String.join("; ", setting.opening()),
            String.join("; ", steps))
        .filter(it -> !it.isEmpty())
        .collect(Collectors.joining("\n  ", "  ", ""));
  }
}
