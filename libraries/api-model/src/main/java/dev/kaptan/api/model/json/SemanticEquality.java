package dev.kaptan.api.model.json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.HashSet;
import java.util.Set;

/**
 * Compares JSON trees like upstream's {@code equality.Semantic}. Numbers are compared by value. An
 * empty list equals an absent one. An empty object does not, because it may be a pointer in Go.
 */
public final class SemanticEquality {

    private SemanticEquality() {}

    public static boolean isEqual(@Nullable JsonNode one, @Nullable JsonNode other) {
        if (one instanceof ZeroTime) { // It equals the null of a stored one, but no unset pointer.
            return other != null && other.isNull();
        }
        if (one == null || isEmpty(one)) {
            return other == null || isEmpty(other);
        }
        if (other == null || one.getNodeType() != other.getNodeType()) {
            return false;
        }
        return switch (one.getNodeType()) {
            case OBJECT -> objectsEqual(one, other);
            case ARRAY -> arraysEqual(one, other);
            case NUMBER -> one.decimalValue().compareTo(other.decimalValue()) == 0;
            default -> one.equals(other);
        };
    }

    private static boolean isEmpty(JsonNode node) {
        return node.isMissingNode() || node.isNull() || node.isArray() && node.isEmpty();
    }

    private static boolean objectsEqual(JsonNode one, JsonNode other) {
        Set<String> names = new HashSet<>(one.propertyNames());
        names.addAll(other.propertyNames());
        return names.stream().allMatch(name -> isEqual(one.get(name), other.get(name)));
    }

    private static boolean arraysEqual(JsonNode one, JsonNode other) {
        if (one.size() != other.size()) {
            return false;
        }
        for (int i = 0; i < one.size(); i++) {
            if (!isEqual(one.get(i), other.get(i))) {
                return false;
            }
        }
        return true;
    }
}
