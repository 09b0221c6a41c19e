package dev.kaptan.agent.image;

import java.util.Locale;
import java.util.regex.Pattern;

/** An image reference as written in a Pod spec. */
public record ImageName(String text) {
    static final String DOCKER_HUB = "docker.io";

    /**
     * Matches an image reference. Uses possessive quantifiers ({@code *+}), so that a long
     * reference cannot overflow the stack.
     */
    private static final Pattern REFERENCE =
            Pattern.compile(
                    "(?:[a-zA-Z0-9.-]+(?::[0-9]+)?/)?"
                            + "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*+"
                            + "(?:/[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*+)*+"
                            + "(?::[\\w][\\w.-]{0,127})?"
                            + "(?:@[a-z0-9]+:[0-9a-fA-F]{32,})?");

    /**
     * Checks the syntax of the reference.
     *
     * @throws ImagePullException with the reason InvalidImageName
     */
    public void requireValid() {
        if (!isValid()) {
            var repository = path().substring(1);
            var cause =
                    repository.equals(repository.toLowerCase(Locale.ROOT))
                            ? ""
                            : ": repository name (%s) must be lowercase".formatted(repository);
            throw ImagePullException.of(
                    "InvalidImageName",
                    "Failed to apply default image tag \"%s\": couldn't parse image name \"%1$s\": invalid reference format%2$s"
                            .formatted(text, cause));
        }
    }

    boolean isValid() {
        return REFERENCE.matcher(text).matches();
    }

    /**
     * Returns the registry's host and port, or {@code docker.io} if the reference has no registry.
     */
    String registry() {
        return hasRegistry() ? canonical(text.substring(0, text.indexOf('/'))) : DOCKER_HUB;
    }

    /** Normalizes {@code index.docker.io} to {@code docker.io}. */
    static String canonical(String registry) {
        return registry.equals("index." + DOCKER_HUB) ? DOCKER_HUB : registry;
    }

    private boolean hasRegistry() {
        var first = text.substring(0, Math.max(0, text.indexOf('/')));
        return first.contains(".") || first.contains(":") || first.equals("localhost");
    }

    /**
     * Returns the repository path without registry, tag and digest, such as {@code /library/nginx}.
     */
    String path() {
        var path = text.substring(hasRegistry() ? text.indexOf('/') + 1 : 0).split("[:@]", 2)[0];
        return (registry().equals(DOCKER_HUB) && !path.contains("/") ? "/library/" : "/") + path;
    }

    /** Returns the normalized repository name, such as {@code docker.io/library/nginx}. */
    String repository() {
        return registry() + path();
    }

    /**
     * Returns whether the tag is absent or {@code latest}; the pull policy then defaults to Always.
     */
    boolean isLatest() {
        if (text.contains("@")) {
            return false;
        }
        int colon = text.lastIndexOf(':');
        return colon < text.lastIndexOf('/') || colon < 0 || text.endsWith(":latest");
    }
}
