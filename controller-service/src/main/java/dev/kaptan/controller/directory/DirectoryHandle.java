package dev.kaptan.controller.directory;

import org.jspecify.annotations.Nullable;

import java.util.regex.Pattern;

/**
 * A directory that a node keeps, written {@code NODE/NAME} where objects name it. Neither part can
 * lead to anything else of the node.
 */
public record DirectoryHandle(String node, String name) {
    private static final String PART = "[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?";
    private static final Pattern WHOLE = Pattern.compile("(" + PART + ")/(" + PART + ")");

    public DirectoryHandle {
        if (!WHOLE.matcher(node + "/" + name).matches()) {
            throw new IllegalArgumentException(
                    "'%s/%s' names no directory of a node".formatted(node, name));
        }
    }

    /**
     * @throws IllegalArgumentException saying what is wrong with it
     */
    public static DirectoryHandle parse(@Nullable String text) {
        var parts = WHOLE.matcher(text == null ? "" : text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "'%s' is no handle: expected NODE/DIRECTORY".formatted(text));
        }
        return new DirectoryHandle(parts.group(1), parts.group(2));
    }

    @Override
    public String toString() {
        return node + "/" + name;
    }
}
