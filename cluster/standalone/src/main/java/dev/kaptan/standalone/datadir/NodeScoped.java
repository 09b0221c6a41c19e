package dev.kaptan.standalone.datadir;

import org.jspecify.annotations.Nullable;

import java.util.regex.Pattern;

/**
 * An option's value in the form {@code VALUE[@NODE]}.
 *
 * @param node null if the value names none
 */
public record NodeScoped(String value, @Nullable String node) {
    /** A name that is also valid as a label's value and as a file's name. */
    static final String NODE_NAME = "[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?";

    private static final Pattern SYNTAX = Pattern.compile("(.*)@(" + NODE_NAME + ")");

    public static NodeScoped parse(String text) {
        var parts = SYNTAX.matcher(text);
        return parts.matches()
                ? new NodeScoped(parts.group(1), parts.group(2))
                : new NodeScoped(text, null);
    }

    /** A value without a node applies to all. */
    public boolean appliesTo(String name) {
        return node == null || node.equals(name);
    }

    @Override
    public String toString() {
        return node == null ? value : value + "@" + node;
    }
}
