package dev.kaptan.cel.library;

import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CostBudget;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * The CEL string functions (<a
 * href="https://pkg.go.dev/github.com/google/cel-go/ext#Strings">cel-go's extension</a>, version
 * 2). Indexes count code points.
 */
final class StringFunctions {

    /**
     * The maximum length of a string that a function may build. It exceeds the request size limit.
     */
    private static final long MAX_RESULT_LENGTH = 10_000_000;

    private StringFunctions() {}

    static void addTo(FunctionLibrary library) {
        library.add("contains", (in, budget) -> text(in[0]).contains(text(in[1])));
        library.add("startsWith", (in, budget) -> text(in[0]).startsWith(text(in[1])));
        library.add("endsWith", (in, budget) -> text(in[0]).endsWith(text(in[1])));
        library.add("charAt", StringFunctions::charAt, "string.(int) string");
        library.addForReceiver(
                String.class,
                "indexOf",
                StringFunctions::indexOf,
                "string.(string) int",
                "string.(string, int) int");
        library.addForReceiver(
                String.class,
                "lastIndexOf",
                StringFunctions::lastIndexOf,
                "string.(string) int",
                "string.(string, int) int");
        library.add(
                "join",
                StringFunctions::join,
                "list(string).() string",
                "list(string).(string) string");
        library.add("lowerAscii", (in, budget) -> ascii(in, 'A', 'Z', +32), "string.() string");
        library.add("upperAscii", (in, budget) -> ascii(in, 'a', 'z', -32), "string.() string");
        library.add(
                "replace",
                StringFunctions::replace,
                "string.(string, string) string",
                "string.(string, string, int) string");
        library.add(
                "split",
                StringFunctions::split,
                "string.(string) list(string)",
                "string.(string, int) list(string)");
        library.add(
                "substring",
                StringFunctions::substring,
                "string.(int) string",
                "string.(int, int) string");
        library.add("trim", (in, budget) -> trim(text(in[0])), "string.() string");
        library.add("strings.quote", (in, budget) -> quote(text(in[0])), "(string) string");
    }

    static String text(Object value) {
        return (String) value;
    }

    private static long length(String text) {
        return text.codePointCount(0, text.length());
    }

    private static CelException outOfRange(long index) {
        return new CelException("index out of range: " + index);
    }

    private static Object charAt(Object[] in, CostBudget budget) {
        long index = (Long) in[1];
        String text = text(in[0]);
        if (index < 0 || index > length(text)) {
            throw outOfRange(index);
        }
        return index == length(text) ? "" : part(text, index, index + 1);
    }

    private static String part(String text, long start, long end) {
        int from = text.offsetByCodePoints(0, (int) start);
        return text.substring(from, text.offsetByCodePoints(from, (int) (end - start)));
    }

    private static Object indexOf(Object[] in, CostBudget budget) {
        String text = text(in[0]);
        long offset = in.length > 2 ? (Long) in[2] : 0;
        if (offset < 0) {
            throw outOfRange(offset);
        }
        long length = length(text);
        if (offset >= length) {
            return text(in[1]).isEmpty() ? length : -1L;
        }
        int found = text.indexOf(text(in[1]), text.offsetByCodePoints(0, (int) offset));
        return found < 0 ? -1L : (long) text.codePointCount(0, found);
    }

    private static Object lastIndexOf(Object[] in, CostBudget budget) {
        String text = text(in[0]);
        long length = length(text);
        long offset = in.length > 2 ? (Long) in[2] : length;
        if (offset < 0) {
            throw outOfRange(offset);
        }
        int from = text.offsetByCodePoints(0, (int) Math.min(offset, length));
        int found = text.lastIndexOf(text(in[1]), from);
        return found < 0 ? -1L : (long) text.codePointCount(0, found);
    }

    private static Object join(Object[] in, CostBudget budget) {
        String separator = in.length > 1 ? text(in[1]) : "";
        var joined = new StringBuilder();
        String before = "";
        for (Object part : (List<?>) in[0]) {
            joined.append(before).append(text(part));
            checkLength(joined.length(), budget);
            before = separator;
        }
        return joined.toString();
    }

    /** Fails with a cost error if a string of this length is too long to build. */
    private static void checkLength(long length, CostBudget budget) {
        if (length > MAX_RESULT_LENGTH) {
            budget.chargeWork(Long.MAX_VALUE / 2);
        }
    }

    private static String ascii(Object[] in, char first, char last, int shift) {
        IntUnaryOperator change = unit -> unit >= first && unit <= last ? unit + shift : unit;
        return text(in[0])
                .chars()
                .map(change)
                .collect(
                        StringBuilder::new,
                        (result, unit) -> result.append((char) unit),
                        StringBuilder::append)
                .toString();
    }

    private static Object replace(Object[] in, CostBudget budget) {
        String text = text(in[0]);
        String old = text(in[1]);
        long left = in.length > 3 && (Long) in[3] >= 0 ? (Long) in[3] : Long.MAX_VALUE;
        var result = new StringBuilder();
        int position = 0;
        while (left > 0) {
            int found = text.indexOf(old, position);
            if (found < 0) {
                break;
            }
            result.append(text, position, found).append(text(in[2]));
            position = found + old.length();
            left--;
            checkLength(result.length(), budget);
            if (old.isEmpty()) {
                if (position == text.length()) {
                    break;
                }
                int next = text.offsetByCodePoints(position, 1);
                result.append(text, position, next);
                position = next;
            }
        }
        return result.append(text.substring(position)).toString();
    }

    private static Object split(Object[] in, CostBudget budget) {
        String text = text(in[0]);
        String separator = text(in[1]);
        long most = in.length > 2 && (Long) in[2] >= 0 ? (Long) in[2] : Long.MAX_VALUE;
        var parts = new ArrayList<Object>();
        if (most == 0 || separator.isEmpty() && text.isEmpty()) {
            return parts;
        }
        int position = 0;
        while (parts.size() + 1 < most) {
            int end =
                    separator.isEmpty()
                            ? text.offsetByCodePoints(position, 1)
                            : text.indexOf(separator, position);
            if (end < 0 || separator.isEmpty() && end == text.length()) {
                break;
            }
            parts.add(text.substring(position, end));
            position = end + separator.length();
        }
        parts.add(text.substring(position));
        return parts;
    }

    private static Object substring(Object[] in, CostBudget budget) {
        String text = text(in[0]);
        long length = length(text);
        long start = (Long) in[1];
        long end = in.length > 2 ? (Long) in[2] : length;
        if (in.length > 2 && start > end) {
            throw new CelException(
                    "invalid substring range. start: %d, end: %d".formatted(start, end));
        }
        if (start < 0 || start > length) {
            throw outOfRange(start);
        }
        if (end < 0 || end > length) {
            throw outOfRange(end);
        }
        return part(text, start, end);
    }

    private static String trim(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isSpace(text.charAt(start))) {
            start++;
        }
        while (end > start && isSpace(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    /** Matches Unicode white space, like Go's {@code unicode.IsSpace}. */
    private static boolean isSpace(char unit) {
        return unit >= '\t' && unit <= '\r' || unit == '\u0085' || Character.isSpaceChar(unit);
    }

    /** CEL's {@code strings.quote}, which escapes less than Go's {@code %q}. */
    private static String quote(String text) {
        var quoted = new StringBuilder("\"");
        for (int index = 0; index < text.length(); index++) {
            char unit = text.charAt(index);
            switch (unit) {
                case '\u0007' -> quoted.append("\\a");
                case '\b' -> quoted.append("\\b");
                case '\f' -> quoted.append("\\f");
                case '\n' -> quoted.append("\\n");
                case '\r' -> quoted.append("\\r");
                case '\t' -> quoted.append("\\t");
                case '\u000b' -> quoted.append("\\v");
                case '\\' -> quoted.append("\\\\");
                case '"' -> quoted.append("\\\"");
                default -> quoted.append(unit);
            }
        }
        return quoted.append('"').toString();
    }
}
