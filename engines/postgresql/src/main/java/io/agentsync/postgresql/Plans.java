package io.agentsync.postgresql;

/**
 * Makes the cost of a statement independent of when it was planned.
 *
 * <p>A connection plans each statement once, perhaps while the tables are empty and every plan
 * looks equally cheap. So a statement must leave the planner only one way to read each table:
 *
 * <ul>
 *   <li>The {@link #SETTINGS} rule out sequential scans and bitmap scans.
 *   <li>No statement joins a table, because the planner could then scan the whole table. Use {@code
 *       key = ANY (ARRAY(...))}, a scalar subquery, or a lateral subquery that sorts, groups or has
 *       a limit.
 *   <li>A statement that finds journals by ID uses {@link #IS_CURRENT}.
 * </ul>
 */
final class Plans {

  static final String SETTINGS =
      """
      SET plan_cache_mode = force_generic_plan; SET jit = off;
      SET enable_seqscan = off; SET enable_bitmapscan = off;
      SET enable_indexscan = on; SET enable_tidscan = on;
      """;

  /**
   * Means {@code archived IS NULL}. That spelling would let the planner scan the whole index of
   * current names instead of the primary key.
   */
  static final String IS_CURRENT = "num_nulls(archived) = 1";

  private Plans() {}
}
