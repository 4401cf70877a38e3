package io.agentsync.internal.naming;

import io.agentsync.internal.naming.InputNode.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Digests the nodes of an input that lead to a cycle. If there are few paths through them, as in a
 * tree whose nodes know their parents, it follows every path, as earlier releases always did.
 * Otherwise, it numbers the nodes and hashes each of them once.
 *
 * <p>The constants decide which digest an input gets, so they are part of the stored format.
 */
final class CyclicDigest {

  private static final int LONGEST_PATH = 64;

  /** How often all paths together may pass each part, on average. */
  private static final int MOST_PASSES = 16;

  /** Earlier releases gave up after this many objects. */
  private static final int FORMER_MOST_OBJECTS = 1_000_000;

  /** How many links away two members of a set may first differ, and still be put in order. */
  private static final int ROUNDS = 24;

  private static final long MIXER = 0x9E3779B97F4A7C15L;

  private final TextHash hash = new TextHash();
  private final Map<InputNode, Integer> ancestors = new HashMap<>();
  private long budget;

  private CyclicDigest(long budget) {
    this.budget = budget;
  }

  /** Returns null if following every path would be out of proportion to the input's size. */
  static @Nullable String byPaths(InputNode root) {
    long parts = numbered(root, null).nodes.stream().mapToLong(it -> it.parts.size()).sum();
    CyclicDigest paths = new CyclicDigest(MOST_PASSES * parts);
    return paths.isAffordable(root, node -> node.parts.size()) ? paths.follow(root) : null;
  }

  /** Returns null if earlier releases would have given up. */
  static @Nullable String former(InputNode root) {
    CyclicDigest paths = new CyclicDigest(FORMER_MOST_OBJECTS);
    return paths.isAffordable(root, node -> node.digested + (node.kind == Kind.OBJECT ? 1 : 0))
        ? paths.follow(root)
        : null;
  }

  /** Describes the whole graph, so different graphs never have the same digest. */
  static String byLinks(InputNode root) {
    Numbering numbering = numbered(root, shapes(numbered(root, null)));
    TextHash each = new TextHash();
    TextHash all = new TextHash().add("linked objects");
    for (InputNode node : numbering.nodes) {
      List<Object> texts = new ArrayList<>(node.parts);
      texts.replaceAll(it -> it instanceof InputNode other ? "link to " + numbering.of(other) : it);
      all.add(node.digest(texts, each));
    }
    return all.finish();
  }

  private boolean isAffordable(InputNode node, ToIntFunction<InputNode> cost) {
    if (ancestors.containsKey(node)) {
      return true;
    }
    enter(node);
    budget -= cost.applyAsInt(node);
    if (budget < 0 || ancestors.size() > LONGEST_PATH) {
      return false;
    }
    for (Object part : node.parts) {
      if (part instanceof InputNode other && !isAffordable(other, cost)) {
        return false;
      }
    }
    ancestors.remove(node);
    return true;
  }

  private String follow(InputNode node) {
    Integer depth = ancestors.get(node);
    if (depth != null) {
      return "cycle to " + depth;
    }
    enter(node);
    List<Object> texts = new ArrayList<>(node.parts);
    texts.replaceAll(it -> it instanceof InputNode other ? follow(other) : it);
    ancestors.remove(node);
    return node.digest(texts, hash);
  }

  private void enter(InputNode node) {
    if (node.kind == Kind.OBJECT) {
      ancestors.put(node, ancestors.size());
    }
  }

  private static final class Numbering {
    final List<InputNode> nodes = new ArrayList<>();
    private final Map<InputNode, Integer> numbers = new HashMap<>();

    void add(InputNode node) {
      if (numbers.putIfAbsent(node, nodes.size()) == null) {
        nodes.add(node);
      }
    }

    int of(InputNode node) {
      return Objects.requireNonNull(numbers.get(node));
    }
  }

  /**
   * Numbers the nodes breadth first.
   *
   * @param unordered the order in which to visit the members of unordered sets and maps, if any
   */
  private static Numbering numbered(InputNode root, @Nullable Comparator<InputNode> unordered) {
    Numbering numbering = new Numbering();
    numbering.add(root);
    for (int i = 0; i < numbering.nodes.size(); i++) {
      InputNode node = numbering.nodes.get(i);
      List<InputNode> links = links(node);
      if (node.kind == Kind.UNORDERED && unordered != null) {
        links.sort(unordered);
      }
      links.forEach(numbering::add);
    }
    return numbering;
  }

  private static List<InputNode> links(InputNode node) {
    List<InputNode> links = new ArrayList<>();
    for (Object part : node.parts) {
      if (part instanceof InputNode other) {
        links.add(other);
      }
    }
    return links;
  }

  /**
   * Orders nodes by their contents and by the contents of the nodes near them, which is known as
   * color refinement. A tie can only cost a repetition: the order of the set then decides.
   */
  private static Comparator<InputNode> shapes(Numbering all) {
    int count = all.nodes.size();
    long[] colors = new long[count];
    int[][] links = new int[count][];
    for (int i = 0; i < count; i++) {
      InputNode node = all.nodes.get(i);
      links[i] = links(node).stream().mapToInt(all::of).toArray();
      for (Object part : node.parts) {
        colors[i] = mix(node, colors[i], part instanceof String text ? text.hashCode() : 1);
      }
    }
    for (int round = 0; round < ROUNDS; round++) {
      long[] before = colors.clone();
      for (int i = 0; i < count; i++) {
        for (int link : links[i]) {
          colors[i] = mix(all.nodes.get(i), colors[i], before[link]);
        }
      }
    }
    return Comparator.comparingLong(node -> colors[all.of(node)]);
  }

  private static long mix(InputNode node, long color, long part) {
    long spread = part * MIXER;
    spread ^= spread >>> Integer.SIZE;
    return (node.kind == Kind.UNORDERED ? color : color * MIXER) + spread * MIXER;
  }
}
