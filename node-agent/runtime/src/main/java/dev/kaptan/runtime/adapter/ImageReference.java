package dev.kaptan.runtime.adapter;

import dev.kaptan.runtime.ContainerRuntimeException;

import java.util.regex.Pattern;

/**
 * Validates and normalizes image references: {@code [host[:port]/]path[:tag][@digest]} or an image
 * ID. Follows the grammar of Go's {@code distribution/reference} package.
 */
public final class ImageReference {

    // Matches a registry host and port. It uses the possessive *+, because a plain * can overflow
    // the stack on long input.
    private static final String HOST =
            "(?:[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?(?:\\.[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?)*+"
                + "|\\[[0-9a-fA-F:]+])(?::[0-9]+)?";
    private static final String COMPONENT = "[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*+";
    private static final String TAG = "[\\w][\\w.-]{0,127}";
    private static final String DIGEST = "[a-z0-9]+(?:[.+_-][a-z0-9]+)*+:[0-9a-fA-F]{32,}";

    private static final Pattern REFERENCE =
            Pattern.compile(
                    "(?:" + HOST + "/)?" + COMPONENT + "(?:/" + COMPONENT + ")*+" + "(?::" + TAG
                            + ")?(?:@" + DIGEST + ")?");
    private static final Pattern ID = Pattern.compile("sha256:[0-9a-f]{64}");

    private ImageReference() {}

    /** Validates a reference locally, failing with the same message as the engine. */
    public static void check(String reference) {
        if (!REFERENCE.matcher(reference).matches() && !ID.matcher(reference).matches()) {
            throw ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.INVALID_IMAGE_NAME,
                    "couldn't parse image reference \""
                            + reference
                            + "\": invalid reference format");
        }
    }

    /** Adds the default tag if the reference has neither a tag nor a digest. */
    public static String withTag(String reference) {
        int path = reference.lastIndexOf('/') + 1;
        boolean complete = reference.indexOf(':', path) >= 0 || reference.contains("@");
        return complete ? reference : reference + ":latest";
    }

    /**
     * Returns the short form of a reference, without the {@code docker.io/} and {@code library/}
     * prefixes.
     */
    public static String familiar(String reference) {
        String name = withoutPrefix(reference, "docker.io/");
        return name.equals(reference) ? name : withoutPrefix(name, "library/");
    }

    /** Returns the long form of a reference, with the registry that a short one implies. */
    public static String qualified(String reference) {
        var name = familiar(reference);
        if (!name.contains("/")) {
            return "docker.io/library/" + name;
        }
        return name.matches("(localhost|[^/]*[.:A-Z][^/]*)/.*") ? name : "docker.io/" + name;
    }

    private static String withoutPrefix(String text, String prefix) {
        return text.startsWith(prefix) ? text.substring(prefix.length()) : text;
    }
}
