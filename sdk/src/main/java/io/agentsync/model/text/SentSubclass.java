package io.agentsync.model.text;

import java.util.List;

/**
 * A subclass from which a part of a payload was written. The JSON does not name its class, so a
 * reader has no other way to tell a subclass from a newer version of its own class.
 *
 * @param path the names of the properties that lead to the object, without indexes or map keys
 * @param bases the application's superclasses of which a reader could create an object
 */
public record SentSubclass(String path, String type, List<String> bases) {}
