package dev.kaptan.agent.container;

import org.jspecify.annotations.Nullable;

import java.util.regex.Pattern;

/** The user of an image, as the kubelet and the container runtimes parse it. */
sealed interface ImageUser {

    /** Matches what Go's {@code strconv.ParseInt} accepts in base 10. */
    Pattern NUMBER = Pattern.compile("[+-]?[0-9]+");

    record Uid(long value) implements ImageUser {}

    /** A user name, whose UID is known only from the image's {@code /etc/passwd}. */
    record Name(String value) implements ImageUser {}

    /**
     * Parses the user of an image configuration.
     *
     * @param configured {@code user[:group]}; an image without a user runs as root
     */
    static ImageUser parse(@Nullable String configured) {
        var user = configured == null ? "" : configured.split(":", 2)[0];
        if (user.isEmpty()) {
            return new Uid(0);
        }
        try {
            return NUMBER.matcher(user).matches() ? new Uid(Long.parseLong(user)) : new Name(user);
        } catch (NumberFormatException tooLarge) {
            return new Name(user);
        }
    }
}
