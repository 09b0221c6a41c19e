package dev.kaptan.agent.environment;

import dev.kaptan.agent.reference.PodConfigException;

import org.jspecify.annotations.Nullable;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the files of {@code fileKeyRef} (KEP-3721): comments, and lines of the form {@code
 * KEY='value'}. A value is literal and may span lines.
 */
final class EnvFile {

    private static final Pattern BLANK_OR_COMMENT =
            Pattern.compile("[ \\t]*+(#[^\\n]*+)?(\\n|\\z)");

    /** As in a shell, a space after the equals sign assigns an empty value. */
    private static final Pattern ASSIGNMENT =
            Pattern.compile(
                    "[ \\t]*+([^=\\n]++)(?<![ \\t])=(?:'([^']*+)'[ \\t]*+(?:#[^\\n]*+)?|["
                            + " \\t][^\\n]*+)(?:\\n|\\z)");

    private EnvFile() {}

    /**
     * Returns the first value of a key, or null if it has none or an empty one.
     *
     * @throws PodConfigException if a line before that value is malformed; the message reveals
     *     nothing of the file
     */
    static @Nullable String value(String content, String key) {
        String text = content.replace("\r\n", "\n");
        Matcher skipped = BLANK_OR_COMMENT.matcher(text);
        Matcher assignment = ASSIGNMENT.matcher(text);
        int position = 0;
        while (position < text.length()) {
            if (skipped.region(position, text.length()).lookingAt()) {
                position = skipped.end();
            } else if (!assignment.region(position, text.length()).lookingAt()) {
                throw PodConfigException.of("couldn't parse env file");
            } else if (assignment.group(1).equals(key)) {
                String value = assignment.group(2);
                return value == null || value.isEmpty() ? null : value;
            } else {
                position = assignment.end();
            }
        }
        return null;
    }
}
