package io.agentsync.model;

import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/**
 * Converts the results of workers and steps to JSON and back, with the application's own JSON
 * library and settings. Set it with {@code SynchronizerBuilder.resultMapper}. For Jackson 2 or 3:
 *
 * <pre>{@code
 * class JacksonResults implements ResultMapper {
 *   private final ObjectMapper json;
 *
 *   JacksonResults(ObjectMapper json) {
 *     this.json = json;
 *   }
 *
 *   public String write(Object result) throws Exception {
 *     return json.writeValueAsString(result);
 *   }
 *
 *   public Object read(String text, Type type) throws Exception {
 *     return json.readValue(text, json.constructType(type));
 *   }
 * }
 * }</pre>
 *
 * <p>Results are stored as plain JSON, so {@code sync-diag} and leads in other languages can read
 * them. The mapper is not used for the payloads of sync points, or to recognize inputs. Unlike the
 * built-in mapper, it may leave out fields, unless it writes none at all. Implementations must be
 * thread-safe.
 */
public interface ResultMapper {

  /**
   * Returns a result as one JSON value.
   *
   * @throws Exception if the result cannot be written, which is the worker's failure
   */
  String write(Object result) throws Exception;

  /**
   * Returns a stored result as an object of the type that the lead asked for.
   *
   * @throws Exception if the JSON does not match the type
   */
  @Nullable Object read(String json, Type type) throws Exception;
}
