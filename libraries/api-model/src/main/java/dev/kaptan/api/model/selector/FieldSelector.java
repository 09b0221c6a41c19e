package dev.kaptan.api.model.selector;

import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.SelectableField;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A field selector: a set of requirements on selectable fields that must all be met. */
public record FieldSelector(List<Requirement> requirements) {

    public static final FieldSelector EVERYTHING = new FieldSelector(List.of());

    public FieldSelector {
        requirements = List.copyOf(requirements);
    }

    /** A requirement {@code field=value}, or {@code field!=value} if {@code negated}. */
    public record Requirement(String field, boolean negated, String value) {
        /** Formats the requirement in the syntax that {@link FieldSelector#parse} accepts. */
        @Override
        public String toString() {
            return field + (negated ? "!=" : "=") + value.replaceAll("[\\\\,=]", "\\\\$0");
        }
    }

    /**
     * Parses the {@code fieldSelector} parameter and checks that the kind supports its fields.
     *
     * @throws IllegalArgumentException with upstream's message if the selector is invalid
     */
    public static FieldSelector parse(String text, Kind kind) {
        FieldSelector selector = parse(text);
        for (Requirement requirement : selector.requirements()) {
            if (kind.selectableField(requirement.field()) == null) {
                throw new IllegalArgumentException(unknownFieldMessage(requirement.field(), kind));
            }
        }
        return selector;
    }

    /** Like {@link #parse(String, Kind)}, but accepts any field. */
    public static FieldSelector parse(String text) {
        return new FieldSelector(
                terms(text).stream()
                        .map(term -> requirement(term, text))
                        .filter(each -> !each.field().isEmpty() || !each.value().isEmpty())
                        .sorted(Comparator.comparing(Requirement::field))
                        .toList());
    }

    private static String unknownFieldMessage(String field, Kind kind) {
        boolean onlyMetadata =
                kind.selectableFields().stream()
                        .allMatch(known -> known.label().startsWith("metadata."));
        return onlyMetadata
                ? "\"%s\" is not a known field selector: only \"metadata.name\", \"metadata.namespace\""
                        .formatted(field)
                : "field label not supported: " + field;
    }

    /** Splits at unescaped commas and drops empty terms. */
    private static List<String> terms(String text) {
        var terms = new ArrayList<String>();
        var term = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\\' && i + 1 < text.length()) {
                term.append(c).append(text.charAt(++i));
            } else if (c == ',') {
                terms.add(term.toString());
                term.setLength(0);
            } else {
                term.append(c);
            }
        }
        terms.add(term.toString());
        terms.removeIf(String::isEmpty);
        return terms;
    }

    private static Requirement requirement(String term, String whole) {
        int equals = term.indexOf('=');
        if (equals < 0) {
            throw new IllegalArgumentException(
                    "invalid selector: '%s'; can't understand '%s'".formatted(whole, term));
        }
        boolean negated = equals > 0 && term.charAt(equals - 1) == '!';
        boolean doubled = term.startsWith("==", equals);
        String field = term.substring(0, negated ? equals - 1 : equals);
        String value = term.substring(equals + (doubled && !negated ? 2 : 1));
        return new Requirement(field, negated, unescape(value));
    }

    private static String unescape(String value) {
        var plain = new StringBuilder();
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c == '=') {
                throw new IllegalArgumentException(
                        "invalid field selector: unescaped character in value: " + (int) c);
            }
            if (c == '\\') {
                String escaped = value.substring(i + 1, Math.min(i + 2, value.length()));
                if (escaped.isEmpty() || "\\,=".indexOf(escaped) < 0) {
                    throw new IllegalArgumentException(
                            "invalid field selector: invalid escape sequence: \\" + escaped);
                }
                c = value.charAt(++i);
            }
            plain.append(c);
        }
        return plain.toString();
    }

    /** Returns a selector that also requires the field to have the value. */
    public FieldSelector withRequirement(String field, String value) {
        var requirement = new Requirement(field, false, value);
        if (requirements.contains(requirement)) {
            return this;
        }
        var all = new ArrayList<>(requirements);
        all.add(requirement);
        return new FieldSelector(all);
    }

    public boolean matches(ObjectNode object, Kind kind) {
        for (Requirement requirement : requirements) {
            SelectableField field = kind.selectableField(requirement.field());
            boolean same = field != null && field.valueOf(object).equals(requirement.value());
            if (same == requirement.negated()) {
                return false;
            }
        }
        return true;
    }
}
