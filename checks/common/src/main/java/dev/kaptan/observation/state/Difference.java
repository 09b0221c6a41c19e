package dev.kaptan.observation.state;

import dev.kaptan.observation.timeline.TextDiff;

import org.jspecify.annotations.Nullable;

import java.util.regex.Pattern;

/** One way in which a state differs from the expected one. */
public sealed interface Difference {

    /** Returns the {@link ObjectState#name}. */
    String object();

    /** Identifies the difference across runs, without its values. */
    String location();

    /** Returns a description, with further lines indented. */
    String describe();

    /** Objects are missing or unexpected. */
    record Count(String object, int expected, int actual) implements Difference {

        @Override
        public String location() {
            return object + (actual < expected ? ": missing" : ": unexpected");
        }

        @Override
        public String describe() {
            return "%s: expected %d, found %d".formatted(object, expected, actual);
        }
    }

    /** An object exists in both states, but in one it was deleted and created again more often. */
    record Replaced(String object, int expected, int actual) implements Difference {
        @Override
        public String location() {
            return object + ": replaced";
        }

        @Override
        public String describe() {
            return "%s: was deleted and created again (creations: expected %d, found %d)"
                    .formatted(object, expected, actual);
        }
    }

    /** A field has another value. Values are JSON, and null for an absent field. */
    record Field(String object, String path, @Nullable String expected, @Nullable String actual)
            implements Difference {
        private static final Pattern HASH = Pattern.compile("\\p{XDigit}{8,}");

        @Override
        public String location() {
            return object + ": " + path;
        }

        @Override
        public String describe() {
            if (expected == null || actual == null || TextDiff.isShort(expected, actual)) {
                return "%s: expected %s, found %s"
                        .formatted(location(), shown(expected), shown(actual));
            }
            return location()
                    + " (- expected, + found)\n  "
                    + String.join("\n  ", TextDiff.of(expected, actual));
        }

        /** Returns whether the values are equal except for hashes. */
        public boolean isOfHashes() {
            return expected != null
                    && actual != null
                    && HASH.matcher(expected)
                            .replaceAll("#")
                            .equals(HASH.matcher(actual).replaceAll("#"));
        }

        private static String shown(@Nullable String value) {
            return value == null ? "nothing" : TextDiff.excerpt(value, 0);
        }
    }
}
