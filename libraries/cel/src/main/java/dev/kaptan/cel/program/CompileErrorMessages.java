package dev.kaptan.cel.program;

import dev.cel.common.CelIssue;
import dev.cel.common.CelSourceLocation;
import dev.cel.common.CelValidationResult;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Rewrites cel-java's compile errors to match cel-go's. */
final class CompileErrorMessages {

    private static final Pattern CANDIDATES =
            Pattern.compile(" \\(candidates: .*\\)$", Pattern.DOTALL);
    private static final List<String> SYNTAX =
            List.of(
                    "mismatched input",
                    "extraneous input",
                    "no viable",
                    "missing",
                    "token recognition");

    private CompileErrorMessages() {}

    static CompileException of(CelValidationResult result, String expression) {
        return new CompileException(
                result.getErrors().stream()
                        .map(issue -> format(issue, expression))
                        .distinct()
                        .collect(Collectors.joining("\n", CompileException.COMPILATION, "")));
    }

    private static String format(CelIssue issue, String expression) {
        return at(issue.getSourceLocation(), text(issue.getMessage()), expression);
    }

    private static String text(String message) {
        if (SYNTAX.stream().anyMatch(message::startsWith)) {
            return "Syntax error: " + message;
        }
        if (message.startsWith("Illegal escape sequence")) {
            return "unable to unescape string";
        }
        return CANDIDATES.matcher(message).replaceFirst("");
    }

    /** Formats an error with its source line and a caret under its position. */
    static String at(CelSourceLocation place, String message, String expression) {
        if (expression.isEmpty()) {
            return "ERROR: <input>:1:0: " + message;
        }
        String[] lines = expression.split("\n", -1);
        String line = lines[Math.clamp(place.getLine() - 1L, 0, lines.length - 1)];
        int column = Math.max(place.getColumn(), 0);
        return "ERROR: <input>:%d:%d: %s\n | %s\n | %s^"
                .formatted(place.getLine(), column + 1, message, line, ".".repeat(column));
    }
}
