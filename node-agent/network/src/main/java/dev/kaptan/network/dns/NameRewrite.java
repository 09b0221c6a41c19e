package dev.kaptan.network.dns;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;

/**
 * A rule of CoreDNS' <a href="https://coredns.io/plugins/rewrite/">rewrite</a> for names. The
 * response always has the name of the question.
 *
 * @param replacement the whole new name, in which <code>{1}</code> is the first group
 * @param continues whether the following rules also apply
 */
record NameRewrite(Pattern pattern, String replacement, boolean continues) {

    /**
     * @param arguments those of the directive, followed by the words of its block
     * @throws IllegalArgumentException if it rewrites something else, or is malformed
     */
    static NameRewrite parse(List<String> arguments) {
        boolean continues = arguments.indexOf("continue") == 0;
        var words =
                arguments.stream()
                        .skip(continues || arguments.indexOf("stop") == 0 ? 1 : 0)
                        .takeWhile(word -> !word.equals("answer"))
                        .toList();
        if (words.indexOf("name") != 0 || words.size() < 3 || words.size() > 4) {
            throw new IllegalArgumentException("only name [TYPE] FROM TO is supported");
        }
        var from = words.get(words.size() - 2);
        var to = words.getLast();
        var literal = Pattern.quote(from.toLowerCase(Locale.ROOT).replaceFirst("\\.$", ""));
        return switch (words.size() == 3 ? "exact" : words.get(1)) {
            case "exact" -> new NameRewrite(compile("^" + literal + "\\.$"), to, continues);
            case "suffix" ->
                    new NameRewrite(compile("^(.*)" + literal + "\\.$"), "{1}" + to, continues);
            case "prefix" ->
                    new NameRewrite(
                            compile("^" + Pattern.quote(from) + "(.*)"), to + "{1}", continues);
            case "substring" ->
                    new NameRewrite(
                            compile("^(.*?)" + Pattern.quote(from) + "(.*)"),
                            "{1}" + to + "{2}",
                            continues);
            case "regex" -> new NameRewrite(compile(from), to, continues);
            default -> throw new IllegalArgumentException(words.get(1) + " is no type of match");
        };
    }

    static Pattern compile(String expression) {
        try {
            return Pattern.compile(expression);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Returns the new name for one in lower case with its final dot; null if it does not match. */
    @Nullable String apply(String name) {
        var match = pattern.matcher(name);
        if (!match.find()) {
            return null;
        }
        var result = replacement;
        for (int i = 0; i <= match.groupCount(); i++) {
            result = result.replace("{" + i + "}", match.group(i) == null ? "" : match.group(i));
        }
        return result;
    }
}
