package dev.kaptan.robustness.model;

/**
 * A key range in its wire form: a single key if {@code end} is empty, all keys from {@code key}
 * onwards if it is one zero byte, and otherwise {@code key} inclusive to {@code end} exclusive.
 * Keys are ASCII, so character order equals byte order.
 */
public record KeySpan(String key, String end) {

    private static final String OPEN = "\0";

    /** All keys. */
    public static final KeySpan ALL = new KeySpan(OPEN, OPEN);

    public static KeySpan one(String key) {
        return new KeySpan(key, "");
    }

    /** Returns the range of all keys that start with the prefix. */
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
