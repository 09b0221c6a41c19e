package dev.kaptan.api.model.custom.value;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Measures a regular expression before it is compiled, because repetitions of repetitions make a
 * short text a program of any size. The syntax is read roughly: what is malformed is left to the
 * compiler.
 */
final class RegexSizeCheck {

    /** Go's limit of repetitions, of those within each other together. */
    private static final long MOST_REPETITIONS = 1000;

    /** Go's limit of nesting. */
    private static final int DEEPEST = 1000;

    /** Matching recurses through what may be empty, which a thread's stack has to hold. */
    private static final long LARGEST = 5000;

    /** How many characters of a class take as long to read as another instruction. */
    private static final int CLASS_CHARACTERS = 4;

    /** What has been read of one group. */
    private static final class GroupSize {
        long size;
        long repetitions = 1;
        long lastSize;
        long lastRepetitions = 1;

        void add(long atoms, long repeated) {
            size += atoms;
            lastSize = atoms;
            lastRepetitions = repeated;
            repetitions = Math.max(repetitions, repeated);
        }
    }

    private final String pattern;
    private final Deque<GroupSize> groups = new ArrayDeque<>();
    private int at;

    private RegexSizeCheck(String pattern) {
        this.pattern = pattern;
        groups.push(new GroupSize());
    }

    /**
     * @throws IllegalArgumentException with Go's words where the pattern is too large
     */
    static void check(String pattern) {
        new RegexSizeCheck(pattern).read();
    }

    private void read() {
        while (at < pattern.length()) {
            char c = pattern.charAt(at++);
            switch (c) {
                case '(' -> open();
                case ')' -> close();
                case '[' -> characterClass();
                case '{' -> repeat();
                case '*', '+', '?' -> groups.element().size++;
                case '\\' -> {
                    at++;
                    groups.element().add(1, 1);
                }
                default -> groups.element().add(1, 1);
            }
            if (groups.element().size > LARGEST) {
                throw refused("expression too large", "");
            }
        }
    }

    private void open() {
        groups.push(new GroupSize());
        if (groups.size() > DEEPEST) {
            throw refused("expression nests too deeply", pattern);
        }
    }

    private void close() {
        if (groups.size() > 1) {
            GroupSize group = groups.pop();
            groups.element().add(group.size + 2, group.repetitions);
        }
    }

    private void characterClass() {
        int start = at;
        while (at < pattern.length() && (pattern.charAt(at) != ']' || at == start)) {
            at += pattern.charAt(at) == '\\' ? 2 : 1;
        }
        at++;
        groups.element().add(1 + (at - start) / CLASS_CHARACTERS, 1);
    }

    /** {@code {2}}, {@code {2,}} or {@code {2,5}}; anything else stands for itself. */
    private void repeat() {
        int end = pattern.indexOf('}', at);
        String text = end < 0 || end - at > 9 ? "" : pattern.substring(at, end);
        if (!text.matches("[0-9]{1,4}(,[0-9]{0,4})?")) {
            groups.element().add(1, 1);
            return;
        }
        at = end + 1;
        String[] bounds = text.split(",");
        long most = Long.parseLong(bounds[bounds.length - 1]);
        GroupSize group = groups.element();
        long repetitions = group.lastRepetitions * Math.max(1, most);
        if (repetitions > MOST_REPETITIONS) {
            throw refused("invalid repeat count", "{" + text + "}");
        }
        long before = group.lastSize;
        group.size -= before;
        group.add((before + 1) * Math.max(1, most), repetitions);
    }

    private static IllegalArgumentException refused(String reason, String part) {
        String shown = part.isEmpty() ? "" : ": `" + part + "`";
        return new IllegalArgumentException("error parsing regexp: " + reason + shown);
    }
}
