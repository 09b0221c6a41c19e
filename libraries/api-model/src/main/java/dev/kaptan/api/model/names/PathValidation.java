package dev.kaptan.api.model.names;

import java.util.List;
import java.util.stream.Stream;

/** Validates file paths. Returns error messages in the same way as {@link NameValidation}. */
public final class PathValidation {
    private PathValidation() {}

    public static List<String> withoutBacksteps(String path) {
        return List.of(path.split("/")).contains("..")
                ? List.of("must not contain '..'")
                : List.of();
    }

    /** Validates a path that must stay below the directory that it is relative to. */
    public static List<String> descending(String path) {
        return path.startsWith("/")
                ? Stream.concat(
                                Stream.of("must be a relative path"),
                                withoutBacksteps(path).stream())
                        .toList()
                : withoutBacksteps(path);
    }
}
