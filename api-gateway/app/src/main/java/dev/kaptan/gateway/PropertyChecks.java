package dev.kaptan.gateway;

import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Validates configuration properties. Every error message names the property and the expected
 * value.
 */
final class PropertyChecks {

    private static final String PREFIX = "kaptan.gateway.";

    private PropertyChecks() {}

    static void requireValue(String property, @Nullable Object value, String what) {
        if (value == null) {
            throw new UserException(PREFIX + property + " is missing: set it to " + what);
        }
    }

    static void requireFile(String property, @Nullable Path path) {
        requireValue(property, path, "the path of a PEM file");
        if (path != null && !Files.isReadable(path)) {
            throw new UserException(
                    PREFIX + property + ": cannot read '" + path + "', set it to a readable file");
        }
    }

    static void requirePositive(String property, Number value) {
        if (!(value.doubleValue() > 0)) {
            throw new UserException(PREFIX + property + " must be greater than 0, not " + value);
        }
    }
}
