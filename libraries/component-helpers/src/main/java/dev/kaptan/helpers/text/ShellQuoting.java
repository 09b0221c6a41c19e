package dev.kaptan.helpers.text;

/** Quoting for command lines that users paste into a POSIX shell. */
public final class ShellQuoting {

    private ShellQuoting() {}

    /** Returns the word, in single quotes if a shell would interpret it. */
    public static String quote(String word) {
        return word.matches("[\\w@%+=:,./-]+") ? word : alwaysQuote(word);
    }

    /** Returns the word in single quotes. */
    public static String alwaysQuote(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
