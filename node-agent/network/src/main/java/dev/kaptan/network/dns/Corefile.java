package dev.kaptan.network.dns;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/** The syntax of CoreDNS' configuration. */
final class Corefile {

    private static final Pattern TOKEN =
            Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"|#[^\\n]*|\\n|\\S+");
    private static final int MAX_DEPTH = 5;

    private Corefile() {}

    /** A line, and the lines in its braces. At the top, the words are the zones of a server. */
    record Directive(List<String> words, List<Directive> block) {

        String name() {
            return words.isEmpty() ? "" : words.getFirst();
        }

        List<String> arguments() {
            return words.stream().skip(1).toList();
        }

        @Override
        public String toString() {
            return String.join(" ", words);
        }
    }

    /**
     * @throws IllegalArgumentException if its braces do not match
     */
    static List<Directive> parse(String text) {
        var tokens = new ArrayDeque<String>();
        TOKEN.matcher(text)
                .results()
                .filter(token -> !token.group().startsWith("#"))
                .forEach(token ->
                        tokens.add(token.group(1) == null ? token.group() : token.group(1)));
        return block(tokens, 0);
    }

    private static List<Directive> block(Deque<String> tokens, int depth) {
        var directives = new ArrayList<Directive>();
        var words = new ArrayList<String>();
        while (depth < MAX_DEPTH) {
            var token = tokens.poll();
            if (token != null && !List.of("{", "}", "\n").contains(token)) {
                words.add(token);
                continue;
            }
            var inner = "{".equals(token) ? block(tokens, depth + 1) : List.<Directive>of();
            if (!words.isEmpty() || !inner.isEmpty()) {
                directives.add(new Directive(List.copyOf(words), inner));
                words.clear();
            }
            if (token == null || token.equals("}")) {
                if ((token == null) == (depth == 0)) {
                    return directives;
                }
                break;
            }
        }
        throw new IllegalArgumentException("its braces do not match");
    }
}
