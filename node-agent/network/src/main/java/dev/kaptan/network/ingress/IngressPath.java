package dev.kaptan.network.ingress;

import static java.util.Objects.requireNonNullElse;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

import dev.kaptan.helpers.RegexSizeCheck;
import dev.kaptan.network.http.PathRule;

import java.util.ArrayList;
import java.util.function.IntFunction;

/** The path of an Ingress rule. */
sealed interface IngressPath {

    /** Returns whether a raw request path matches. */
    boolean matches(String requested);

    /** Returns the rank among the paths of a host. The highest is tried first. */
    int precedence();

    /** Returns the worst-case number of steps for each character of a request path. */
    default int cost() {
        return 0;
    }

    /** A path of type Exact or Prefix, as the Ingress API defines them. */
    record Standard(PathRule rule) implements IngressPath {
        @Override
        public boolean matches(String requested) {
            return rule.matches(requested);
        }

        @Override
        public int precedence() {
            return rank(rule.path()) + (rule.exact() ? 1 : 0);
        }
    }

    /** A prefix that may end within a segment, which is ImplementationSpecific in ingress-nginx. */
    record TextPrefix(String prefix) implements IngressPath {
        @Override
        public boolean matches(String requested) {
            return NginxUri.decode(requested).startsWith(prefix);
        }

        @Override
        public int precedence() {
            return rank(prefix);
        }
    }

    /** A regular expression, which matches at the start of a path and ignores case. */
    record Regex(String source, Pattern pattern) implements IngressPath {

        private static final int MAX_LENGTH = 1024;
        private static final int MAX_INSTRUCTIONS = 1000;

        /**
         * Compiles an expression in RE2's syntax, which matches in linear time.
         *
         * @throws IllegalArgumentException if it is invalid or too large
         */
        static Regex of(String source) {
            return new Regex(
                    source, compile(source, "^", Pattern.CASE_INSENSITIVE | Pattern.DOTALL));
        }

        static Pattern compile(String source, String anchor, int flags) {
            if (source.length() > MAX_LENGTH) {
                throw new IllegalArgumentException("it is too long");
            }
            RegexSizeCheck.check(source);
            try {
                var pattern = Pattern.compile(anchor + NginxUri.bytesOf(source), flags);
                if (pattern.programSize() > MAX_INSTRUCTIONS) {
                    throw new IllegalArgumentException("it is too large");
                }
                return pattern;
            } catch (PatternSyntaxException e) {
                throw new IllegalArgumentException(e.getDescription(), e);
            }
        }

        @Override
        public boolean matches(String requested) {
            return pattern.matcher(NginxUri.decode(requested)).find();
        }

        /**
         * Returns the decoded text of each group in a matching path, empty for an unused one. Most
         * requests need none, so the first call matches. Not thread-safe.
         */
        IntFunction<String> groups(String requested) {
            var found = new ArrayList<String>();
            return group -> {
                if (found.isEmpty()) {
                    var matcher = pattern.matcher(NginxUri.decode(requested));
                    for (int i = 0, last = matcher.find() ? matcher.groupCount() : -1;
                            i <= last;
                            i++) {
                        found.add(requireNonNullElse(matcher.group(i), ""));
                    }
                }
                return group < found.size() ? found.get(group) : "";
            };
        }

        @Override
        public int precedence() {
            return rank(source);
        }

        @Override
        public int cost() {
            return pattern.programSize();
        }
    }

    /**
     * Stands in for an invalid regular expression, so that its requests get an error instead of
     * going to a broader rule without its restrictions. It yields to a valid path of equal length,
     * unless it restricts access.
     *
     * @param prefix the literal text with which the expression starts
     */
    record Invalid(String prefix, boolean guarded) implements IngressPath {

        static Invalid of(String source, boolean guarded) {
            return new Invalid(
                    NginxUri.bytesOf(source.split("[\\\\(\\[|$^+]|.?[*?{]|\\.", 2)[0]), guarded);
        }

        @Override
        public boolean matches(String requested) {
            return NginxUri.decode(requested).regionMatches(true, 0, prefix, 0, prefix.length());
        }

        @Override
        public int precedence() {
            if (guarded) {
                return rank(prefix) + 2;
            }
            return prefix.length() <= 1 ? -1 : rank(prefix) - 1;
        }
    }

    /** Longer paths come first. The gaps leave room to order paths of equal length. */
    private static int rank(String path) {
        return 3 * path.length();
    }
}
