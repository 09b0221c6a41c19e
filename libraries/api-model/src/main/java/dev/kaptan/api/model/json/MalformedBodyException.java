package dev.kaptan.api.model.json;

import tools.jackson.core.JacksonException;

/** Thrown when a body cannot be parsed. The message says what was expected and where. */
public final class MalformedBodyException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final long offset;

    MalformedBodyException(String message, long offset) {
        super(message, null, false, false);
        this.offset = offset;
    }

    public static MalformedBodyException of(String message) {
        return new MalformedBodyException(message, 0);
    }

    static MalformedBodyException of(JacksonException cause) {
        var place = cause.getLocation();
        long offset = place == null ? 0 : Math.max(place.getByteOffset(), place.getCharOffset());
        String where =
                place == null
                        ? ""
                        : " (line %d, column %d, offset %d)"
                                .formatted(place.getLineNr(), place.getColumnNr(), offset);
        return new MalformedBodyException(cause.getOriginalMessage() + where, offset);
    }

    /** Returns the byte offset at which parsing stopped, or 0 if it is unknown. */
    public long offset() {
        return offset;
    }
}
