package dev.kaptan.cel.library;

import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CostBudget;
import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;


import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Regular expressions in RE2's syntax, whose time grows with the text's length alone. */
public final class RegexFunctions {

    private static final int KEPT = 256;
    private static final int LONGEST_KEPT = 1000;

    /** The patterns used last; rules use the same ones again and again. */
    private static final Map<String, Pattern> PATTERNS =
            Collections.synchronizedMap(
                    new LinkedHashMap<>(KEPT, 0.75f, true) {
                        @Override
                        protected boolean removeEldestEntry(Map.Entry<String, Pattern> eldest) {
                            return size() > KEPT;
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
     * The pattern of a regular expression.
     *
     * @throws CelException if it is none
     */
    public static Pattern pattern(String expression) {
        Pattern known = PATTERNS.get(expression);
        if (known != null) {
            return known;
        }
        try {
            Pattern pattern = Pattern.compile(expression);
            if (expression.length() <= LONGEST_KEPT) {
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
