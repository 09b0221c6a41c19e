package dev.kaptan.cel.schema;

import org.jspecify.annotations.Nullable;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * Escapes property names for CEL, such as {@code a-b} to {@code a__dash__b} (<a
 * href="https://kubernetes.io/docs/reference/using-api/cel/#escaping">escaping rules</a>).
 */
public final class FieldNameEscaping {

    private static final Set<String> RESERVED =
            Set.of(
                    "true",
                    "false",
                    "null",
                    "in",
                    "as",
                    "break",
                    "const",
                    "continue",
                    "else",
                    "for",
                    "function",
                    "if",
                    "import",
                    "let",
                    "loop",
                    "package",
                    "namespace",
                    "return",
                    "var",
                    "void",
                    "while");
    private static final Pattern IDENTIFIER = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*");

    private FieldNameEscaping() {}

    /** Returns whether the name is a CEL keyword, such as {@code namespace}. */
    public static boolean isReserved(String name) {
        return RESERVED.contains(name);
    }

    /** Returns the escaped name, or null if CEL cannot access the property. */
    public static @Nullable String escape(String property) {
        if (RESERVED.contains(property)) {
            return "__" + property + "__";
        }
        String escaped =
                property.replace("__", "__underscores__")
                        .replace(".", "__dot__")
                        .replace("-", "__dash__")
                        .replace("/", "__slash__");
        return IDENTIFIER.matcher(escaped).matches() ? escaped : null;
    }
}
