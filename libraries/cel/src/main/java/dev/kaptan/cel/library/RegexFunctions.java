package dev.kaptan.cel.library;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CostBudget;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The CEL regular expression functions. They use RE2 syntax and run in time linear in the input.
 */
public final class RegexFunctions {

    private static final int CACHE_SIZE = 256;
    private static final int MAX_CACHED_LENGTH = 1000;

    /** An LRU cache of compiled patterns. */
    private static final Map<String, Pattern> PATTERNS =
            Collections.synchronizedMap(
                    new LinkedHashMap<>(CACHE_SIZE, 0.75f, true) {
                        @Override
                        protected boolean removeEldestEntry(Map.Entry<String, Pattern> eldest) {
                            return size() > CACHE_SIZE;
                        }
                    });

    private RegexFunctions() {}

    static void addTo(FunctionLibrary library) {
        library.add("matches", (in, budget) -> matcher(in).find());
        library.add("find", RegexFunctions::find, "string.(string) string");
        library.add(
                "findAll",
                RegexFunctions::findAll,
                "string.(string) list(string)",
                "string.(string, int) list(string)");
    }

    /**
     * Compiles a regular expression.
     *
     * @throws CelException if it is invalid
     */
    public static Pattern pattern(String expression) {
        Pattern known = PATTERNS.get(expression);
        if (known != null) {
            return known;
        }
        try {
            Pattern pattern = Pattern.compile(expression);
            if (expression.length() <= MAX_CACHED_LENGTH) {
                PATTERNS.put(expression, pattern);
            }
            return pattern;
        } catch (PatternSyntaxException e) {
            throw new CelException("error parsing regexp: " + e.getMessage());
        }
    }

    private static Matcher matcher(Object[] in) {
        return pattern(StringFunctions.text(in[1])).matcher(StringFunctions.text(in[0]));
    }

    private static Object find(Object[] in, CostBudget budget) {
        Matcher matcher = matcher(in);
        return matcher.find() ? matcher.group() : "";
    }

    private static Object findAll(Object[] in, CostBudget budget) {
        long most = in.length > 2 && (Long) in[2] >= 0 ? (Long) in[2] : Long.MAX_VALUE;
        Matcher matcher = matcher(in);
        var found = new ArrayList<Object>();
        while (found.size() < most && matcher.find()) {
            found.add(matcher.group());
        }
        return found;
    }
}
