package dev.kaptan.robustness.model;

/**
 * The keys of a request as the wire has them: one key when {@code end} is empty, all from {@code
 * key} on when it is a single zero byte, else those from {@code key} to before {@code end}. Keys
 * are ASCII, whose order as characters is their order as bytes.
 */
public record KeySpan(String key, String end) {

    private static final String OPEN = "\0";

    /** All keys. */
    public static final KeySpan ALL = new KeySpan(OPEN, OPEN);

    public static KeySpan one(String key) {
        return new KeySpan(key, "");
    }

    /** Keys that begin with the prefix, whose last character must have a successor. */
    public static KeySpan prefix(String prefix) {
        int last = prefix.length() - 1;
        return new KeySpan(prefix, prefix.substring(0, last) + (char) (prefix.charAt(last) + 1));
    }

    public boolean contains(String candidate) {
        if (end.isEmpty()) {
            return candidate.equals(key);
        }
        return candidate.compareTo(key) >= 0 && (end.equals(OPEN) || candidate.compareTo(end) < 0);
    }
}
