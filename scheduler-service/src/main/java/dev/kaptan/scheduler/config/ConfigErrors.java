package dev.kaptan.scheduler.config;

import dev.kaptan.helpers.UserException;

import java.util.ArrayList;
import java.util.List;

/**
 * Collects all validation errors of a configuration file, with upstream's messages, to report them
 * together.
 */
final class ConfigErrors {
    private final List<String> found = new ArrayList<>();

    void add(String problem) {
        found.add(problem);
    }

    void required(String path, String detail) {
        add(path + ": Required value" + (detail.isEmpty() ? "" : ": " + detail));
    }

    void invalid(String path, Object value, String detail) {
        var shown = value instanceof String text ? "\"" + text + "\"" : String.valueOf(value);
        add("%s: Invalid value: %s: %s".formatted(path, shown, detail));
    }

    void notSupported(String path, String value, List<String> supported) {
        add(
                "%s: Unsupported value: \"%s\": supported values: %s"
                        .formatted(
                                path,
                                value,
                                String.join(
                                        ", ",
                                        supported.stream()
                                                .map(each -> "\"" + each + "\"")
                                                .toList())));
    }

    void duplicate(String path, String value) {
        add("%s: Duplicate value: \"%s\"".formatted(path, value));
    }

    void range(String path, long value, long least, long most, String detail) {
        if (value < least || value > most) {
            invalid(path, value, detail);
        }
    }

    /**
     * Throws if any error was collected.
     *
     * @throws UserException listing all errors
     */
    void throwIfAny() {
        if (found.size() == 1) {
            throw new UserException(found.getFirst());
        }
        if (!found.isEmpty()) {
            throw new UserException("[" + String.join(", ", found) + "]");
        }
    }
}
