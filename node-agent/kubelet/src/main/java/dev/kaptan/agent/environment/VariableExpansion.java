package dev.kaptan.agent.environment;

import dev.kaptan.agent.reference.PodConfigException;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Replaces {@code $(NAME)} with a variable's value; {@code $$} is a dollar sign, and unknown
 * references stay unchanged (upstream's {@code third_party/forked/golang/expansion}).
 */
public final class VariableExpansion {

    /**
     * The limit on the expanded length. It exceeds Linux's 6 MiB limit on a program's arguments and
     * environment, so it rejects only containers that could never start.
     */
    private static final long MAX_TOTAL_LENGTH = 8L << 20;

    private VariableExpansion() {}

    /** Applies {@link #expand} to each text. */
    public static List<String> expandAll(List<String> texts, Map<String, String> variables) {
        var all = new ArrayList<String>();
        long length = 0;
        for (var text : texts) {
            var expanded = expand(text, variables);
            length = addChecked(length, List.of(expanded));
            all.add(expanded);
        }
        return all;
    }

    /**
     * Adds the lengths of the texts to a running total. Guards against huge expansions from
     * repeated references.
     *
     * @throws PodConfigException if the total exceeds {@link #MAX_TOTAL_LENGTH}
     */
    static long addChecked(long length, Collection<String> texts) {
        long sum = length + texts.stream().mapToLong(String::length).sum();
        if (sum > MAX_TOTAL_LENGTH) {
            throw PodConfigException.of("the arguments or variables are too long for any program");
        }
        return sum;
    }

    /**
     * Expands the variable references in a text.
     *
     * @throws PodConfigException if the result is too long to pass to a program
     */
    public static String expand(String text, Map<String, String> variables) {
        return expand(text, name -> variables.getOrDefault(name, "$(" + name + ")"));
    }

    /** Expands a text with a function that returns the replacement for each name. */
    public static String expand(String text, UnaryOperator<String> variables) {
        var out = new StringBuilder(text.length());
        int at = 0;
        while (at < text.length()) {
            char c = text.charAt(at);
            if (c != '$' || at + 1 == text.length()) {
                out.append(c);
                at++;
            } else {
                at = expandDollar(text, at, variables, out);
                addChecked(out.length(), List.of());
            }
        }
        return out.toString();
    }

    /** Expands the "$" at the given index and returns the index at which to continue. */
    private static int expandDollar(
            String text, int dollar, UnaryOperator<String> variables, StringBuilder out) {
        char next = text.charAt(dollar + 1);
        if (next == '$') {
            out.append('$');
            return dollar + 2;
        }
        int end = next == '(' ? text.indexOf(')', dollar) : -1;
        if (end < 0) {
            out.append('$').append(next == '(' ? "(" : next);
            return dollar + 2;
        }
        out.append(variables.apply(text.substring(dollar + 2, end)));
        return end + 1;
    }
}
