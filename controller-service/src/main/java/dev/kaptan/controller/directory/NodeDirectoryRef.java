package dev.kaptan.controller.directory;

import org.jspecify.annotations.Nullable;

import java.util.regex.Pattern;

/**
 * Identifies a directory on a node, written as {@code NODE/NAME} in API objects. Both parts are
 * validated so that they cannot refer to any other path on the node.
 */
public record NodeDirectoryRef(String node, String name) {
    private static final String PART = "[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?";
    private static final Pattern WHOLE = Pattern.compile("(" + PART + ")/(" + PART + ")");

    public NodeDirectoryRef {
        if (!WHOLE.matcher(node + "/" + name).matches()) {
            throw new IllegalArgumentException(
                    "'%s/%s' is not a valid node directory".formatted(node, name));
        }
    }

    /**
     * Parses a volume or snapshot handle.
     *
     * @throws IllegalArgumentException if it is not of the form {@code NODE/NAME}
     */
    public static NodeDirectoryRef parse(@Nullable String text) {
        var parts = WHOLE.matcher(text == null ? "" : text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "'%s' is not a valid handle: expected NODE/DIRECTORY".formatted(text));
        }
        return new NodeDirectoryRef(parts.group(1), parts.group(2));
    }

    @Override
    public String toString() {
        return node + "/" + name;
    }
}
