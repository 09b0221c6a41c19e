package dev.kaptan.api.model.selector;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.selector.LabelSelector.Operator;
import dev.kaptan.api.model.selector.LabelSelector.Requirement;

import tools.jackson.databind.node.JsonNodeFactory;

import java.util.ArrayList;
import java.util.List;

/** Parses label selectors with upstream's grammar and error messages. */
final class LabelSelectorParser {

    private static final String SPECIAL = "=!(),><";
    private static final String END = "";

    /** Upstream's message prefix for a syntax error within a single requirement. */
    private static final String REQUIREMENT = "unable to parse requirement: ";

    private final List<String> tokens = new ArrayList<>();
    private int next;

    LabelSelectorParser(String text) {
        int i = 0;
        while (i < text.length()) {
            i = token(text, i);
        }
    }

    private int token(String text, int start) {
        char c = text.charAt(start);
        if (Character.isWhitespace(c)) {
            return start + 1;
        }
        int end = start + 1;
        if (SPECIAL.indexOf(c) >= 0) {
            boolean pair = (c == '=' || c == '!') && end < text.length() && text.charAt(end) == '=';
            end += pair ? 1 : 0;
        } else {
            while (end < text.length() && isWord(text.charAt(end))) {
                end++;
            }
        }
        tokens.add(text.substring(start, end));
        return end;
    }

    private static boolean isWord(char c) {
        return SPECIAL.indexOf(c) < 0 && !Character.isWhitespace(c);
    }

    private static boolean isWord(String token) {
        return !token.isEmpty() && isWord(token.charAt(0));
    }

    List<Requirement> parse() {
        var requirements = new ArrayList<Requirement>();
        while (!peek().equals(END)) {
            requirements.add(requirement());
            String separator = take();
            if (separator.equals(END)) {
                break;
            }
            if (!separator.equals(",")) {
                throw unexpected(separator, "',' or 'end of string'");
            }
            if (!isWord(peek()) && !peek().equals("!")) {
                throw unexpected(peek(), "identifier after ','");
            }
        }
        return requirements;
    }

    private Requirement requirement() {
        boolean negated = peek().equals("!");
        if (negated) {
            take();
        }
        String key = take();
        if (!isWord(key)) {
            throw negated
                    ? unexpectedIn(key, "identifier")
                    : unexpected(key, "!, identifier, or 'end of string'");
        }
        checkKey(key);
        if (negated) {
            return new Requirement(key, Operator.DOES_NOT_EXIST, List.of());
        }
        if (peek().equals(END) || peek().equals(",")) {
            return new Requirement(key, Operator.EXISTS, List.of());
        }
        return comparison(key, take());
    }

    private Requirement comparison(String key, String operator) {
        return switch (operator) {
            case "=", "==" -> requirement(key, Operator.EQUALS, List.of(value()));
            case "!=" -> requirement(key, Operator.NOT_EQUALS, List.of(value()));
            case ">" -> requirement(key, Operator.GREATER_THAN, List.of(integer()));
            case "<" -> requirement(key, Operator.LESS_THAN, List.of(integer()));
            case "in" -> requirement(key, Operator.IN, values());
            case "notin" -> requirement(key, Operator.NOT_IN, values());
            default -> throw unexpectedIn(operator, "in, notin, =, ==, !=, gt, lt");
        };
    }

    private static Requirement requirement(String key, Operator operator, List<String> values) {
        for (int i = 0; i < values.size(); i++) {
            String value = values.get(i);
            List<String> wrong = NameValidation.labelValue(value);
            if (!wrong.isEmpty()) {
                throw invalid("values[%d][%s]".formatted(i, key), value, wrong);
            }
        }
        return new Requirement(key, operator, values);
    }

    private static void checkKey(String key) {
        List<String> wrong = NameValidation.qualifiedName(key);
        if (!wrong.isEmpty()) {
            throw invalid("<nil>", key, wrong);
        }
    }

    private static IllegalArgumentException invalid(String path, String value, List<String> why) {
        return new IllegalArgumentException(
                "%s%s: Invalid value: %s: %s"
                        .formatted(
                                REQUIREMENT,
                                path,
                                JsonNodeFactory.instance.stringNode(value),
                                String.join("; ", why)));
    }

    private String value() {
        if (peek().equals(END) || peek().equals(",")) {
            return "";
        }
        String value = take();
        if (!isWord(value)) {
            throw unexpectedIn(value, "identifier");
        }
        return value;
    }

    /** Reads the integer operand of {@code >} or {@code <}, and returns it as written. */
    private String integer() {
        String value = value();
        try {
            Long.parseLong(value);
            return value;
        } catch (NumberFormatException e) {
            throw invalid(
                    "values[0]",
                    value,
                    List.of("for 'Gt', 'Lt' operators, the value must be an integer"));
        }
    }

    private List<String> values() {
        String open = take();
        if (!open.equals("(")) {
            throw new IllegalArgumentException(
                    "%sfound '%s' expected: '('".formatted(REQUIREMENT, open));
        }
        var values = new ArrayList<String>();
        while (true) {
            values.add(isWord(peek()) ? take() : "");
            String separator = take();
            if (separator.equals(")")) {
                return values.stream().distinct().sorted().toList();
            }
            if (!separator.equals(",")) {
                throw unexpectedIn(separator, "',' or ')'");
            }
        }
    }

    private String peek() {
        return next < tokens.size() ? tokens.get(next) : END;
    }

    private String take() {
        String token = peek();
        next++;
        return token;
    }

    private static IllegalArgumentException unexpected(String found, String expected) {
        return new IllegalArgumentException("found '%s', expected: %s".formatted(found, expected));
    }

    private static IllegalArgumentException unexpectedIn(String found, String expected) {
        return new IllegalArgumentException(
                REQUIREMENT + "found '%s', expected: %s".formatted(found, expected));
    }
}
