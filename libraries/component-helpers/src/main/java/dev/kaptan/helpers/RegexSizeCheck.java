package dev.kaptan.helpers;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Estimates the size of a regular expression before it is compiled, because nested repetitions can
 * expand a short pattern into an arbitrarily large program. Parsing is approximate and leaves
 * syntax errors to the compiler.
 */
public final class RegexSizeCheck {

    /** Go's limit on a repetition count such as {@code a{5}}. Nested counts are multiplied. */
    private static final long MAX_REPETITIONS = 1000;

    /** Go's limit on nesting depth. */
    private static final int MAX_DEPTH = 1000;

    /**
     * The maximum number of instructions in a compiled pattern. More could overflow the stack
     * during matching.
     */
    private static final long MAX_SIZE = 5000;

    /** The number of characters in a character class that cost as much as one instruction. */
    private static final int CLASS_CHARACTERS = 4;

    /** The estimated size of the part of a parenthesized group that has been read so far. */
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
     * Checks a pattern's estimated size.
     *
     * @throws IllegalArgumentException with Go's message if the pattern is too large
     */
    public static void check(String pattern) {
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
            if (groups.element().size > MAX_SIZE) {
                throw parseError("expression too large", "");
            }
        }
    }

    private void open() {
        groups.push(new GroupSize());
        if (groups.size() > MAX_DEPTH) {
            throw parseError("expression nests too deeply", pattern);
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

    /** Parses {@code {2}}, {@code {2,}} or {@code {2,5}}. Anything else is a literal. */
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
        if (repetitions > MAX_REPETITIONS) {
            throw parseError("invalid repeat count", "{" + text + "}");
        }
        long before = group.lastSize;
        group.size -= before;
        group.add((before + 1) * Math.max(1, most), repetitions);
    }

    private static IllegalArgumentException parseError(String reason, String part) {
        String shown = part.isEmpty() ? "" : ": `" + part + "`";
        return new IllegalArgumentException("error parsing regexp: " + reason + shown);
    }
}
