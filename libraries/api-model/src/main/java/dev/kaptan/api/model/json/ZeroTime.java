package dev.kaptan.api.model.json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/**
 * The time {@code 0001-01-01T00:00:00Z} in a request. Upstream writes it as null, but its
 * validation tells it from an unset time, because the decoded value has a location.
 */
public final class ZeroTime extends NullNode {
    private static final long serialVersionUID = 1L;

    public static final JsonNode NODE = new ZeroTime();

    private ZeroTime() {}
}
