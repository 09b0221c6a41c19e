package dev.kaptan.observation.state;

import dev.kaptan.observation.timeline.TextDiff;

import org.jspecify.annotations.Nullable;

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

    /** A field has another value. Values are JSON, and null for an absent field. */
    record Field(String object, String path, @Nullable String expected, @Nullable String actual)
            implements Difference {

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

        private static String shown(@Nullable String value) {
            return value == null ? "nothing" : TextDiff.excerpt(value, 0);
        }
    }
}
