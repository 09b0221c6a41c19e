package dev.kaptan.runtime;

import dev.kaptan.helpers.UserException;

/** Argument checks for record constructors; the messages name the field and its value. */
final class ArgumentChecks {
    private ArgumentChecks() {}

    static void notBlank(String field, String value) {
        if (value.isBlank()) {
            throw new UserException(field + " must not be blank");
        }
    }

    static void positive(String field, long value) {
        if (value <= 0) {
            throw new UserException(field + " must be positive, is " + value);
        }
    }

    static void notNegative(String field, long value) {
        if (value < 0) {
            throw new UserException(field + " must not be negative, is " + value);
        }
    }

    static void between(String field, long value, long min, long max) {
        if (value < min || value > max) {
            throw new UserException("%s must be %d to %d, is %d".formatted(field, min, max, value));
        }
    }

    static void absolute(String field, String path) {
        if (!path.startsWith("/")) {
            throw new UserException(field + " must be an absolute path, is " + path);
        }
    }
}
