package dev.kaptan.api.model.schema;

import tools.jackson.databind.JsonNode;

/** Thrown when a value does not have its field's type. The message matches that of Go's decoder. */
public final class TypeMismatchException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String conversionMessage;

    TypeMismatchException(String message) {
        this(message, message);
    }

    TypeMismatchException(String message, String conversionMessage) {
        super(message, null, false, false);
        this.conversionMessage = conversionMessage;
    }

    /**
     * Returns the message of upstream's conversion from a tree, which follows a strategic merge
     * patch.
     */
    public String conversionMessage() {
        return conversionMessage;
    }

    /** Returns {@code string}, {@code number}, {@code bool}, {@code array} or {@code object}. */
    public static String jsonType(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING, BINARY -> "string";
            case NUMBER -> "number";
            case BOOLEAN -> "bool";
            case ARRAY -> "array";
            default -> "object";
        };
    }
}
