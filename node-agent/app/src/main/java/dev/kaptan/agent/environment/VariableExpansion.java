package dev.kaptan.agent.environment;

import dev.kaptan.agent.reference.PodConfigException;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Replaces {@code $(NAME)} by a variable's value; {@code $$} is a dollar sign, and what names no
 * variable stays as it is (upstream's {@code third_party/forked/golang/expansion}).
 */
public final class VariableExpansion {

    /** Linux starts no program whose arguments and variables take more than 6 MiB together. */
    private static final long MOST = 8L << 20;

    private VariableExpansion() {}

    /** As {@link #expand}, for each of them. */
    public static List<String> expandAll(List<String> texts, Map<String, String> variables) {
        var all = new ArrayList<String>();
        long length = 0;
        for (var text : texts) {
            var expanded = expand(text, variables);
            length = added(length, List.of(expanded));
            all.add(expanded);
        }
        return all;
    }

    /**
     * Counts what a program is to be given. Variables may name others any number of times.
     * @throws PodConfigException where it is more than any program can have
     */
    static long added(long length, Collection<String> texts) {
        long sum = length + texts.stream().mapToLong(String::length).sum();
        if (sum > MOST) {
            throw PodConfigException.of("the arguments or variables are too long for any program");
        }
        return sum;
    }

    /**
     * @throws PodConfigException where the result is more than any program can have
     */
    public static String expand(String text, Map<String, String> variables) {
        var out = new StringBuilder(text.length());
        int at = 0;
        while (at < text.length()) {
            char c = text.charAt(at);
            if (c != '$' || at + 1 == text.length()) {
                out.append(c);
                at++;
            } else {
                at = expandDollar(text, at, variables, out);
                added(out.length(), List.of());
            }
        }
        return out.toString();
    }

    /** Returns where to go on. */
    private static int expandDollar(
            String text, int dollar, Map<String, String> variables, StringBuilder out) {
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
        var reference = text.substring(dollar, end + 1);
        var name = text.substring(dollar + 2, end);
        out.append(variables.getOrDefault(name, reference));
        return end + 1;
    }
}
