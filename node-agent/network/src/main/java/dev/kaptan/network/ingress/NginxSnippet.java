package dev.kaptan.network.ingress;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Splits nginx configuration into directives. It understands no blocks and no escapes. */
final class NginxSnippet {

    private static final String SEPARATORS = " \t\r\n;";

    private NginxSnippet() {}

    /** Returns the unquoted words of each directive, or null if the text is not understood. */
    static @Nullable List<List<String>> directives(String text) {
        if (text.contains("\\")) {
            return null;
        }
        var snippet = text + "\n;";
        var directives = new ArrayList<List<String>>();
        var words = new ArrayList<String>();
        for (int at = 0; at < snippet.length(); at++) {
            char c = snippet.charAt(at);
            if (c == ';' && !words.isEmpty()) {
                directives.add(List.copyOf(words));
                words.clear();
            } else if (c == '#') {
                at = snippet.indexOf('\n', at);
            } else if (c == '"' || c == '\'') {
                int end = snippet.indexOf(c, at + 1);
                if (end < 0 || !isSeparator(snippet.charAt(end + 1))) {
                    return null;
                }
                words.add(snippet.substring(at + 1, end));
                at = end;
            } else if (!isSeparator(c)) {
                int start = at;
                while (!isSeparator(snippet.charAt(at + 1))) {
                    at++;
                }
                var word = snippet.substring(start, at + 1);
                if (!word.replaceAll("\\$\\{\\w+}", "").matches("[^{}]*")) {
                    return null;
                }
                words.add(word);
            }
        }
        return directives;
    }

    private static boolean isSeparator(char c) {
        return SEPARATORS.indexOf(c) >= 0;
    }
}
