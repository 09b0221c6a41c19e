package dev.kaptan.cel.program;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelSourceLocation;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.CelCall;
import dev.cel.common.ast.CelExpr.CelList;
import dev.cel.common.ast.CelExpr.CelMap;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.ast.CelExprVisitor;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.kaptan.cel.library.FormatClause;
import dev.kaptan.cel.library.RegexFunctions;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.helpers.time.GoTimestamps;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Rejects literals that would fail in every evaluation: regular expressions, durations, timestamps
 * and format strings.
 */
final class LiteralValidator extends CelExprVisitor {

    private final CelAbstractSyntaxTree tree;
    private final String expression;
    private final List<String> errors = new ArrayList<>();

    private LiteralValidator(CelAbstractSyntaxTree tree, String expression) {
        this.tree = tree;
        this.expression = expression;
    }

    static void check(CelAbstractSyntaxTree tree, String expression) throws CompileException {
        var checks = new LiteralValidator(tree, expression);
        checks.visit(tree.getExpr());
        if (!checks.errors.isEmpty()) {
            throw new CompileException(
                    CompileException.COMPILATION + String.join("\n", checks.errors));
        }
    }

    @Override
    protected void visit(CelExpr expr, CelCall call) {
        switch (call.function()) {
            case "matches" -> literal(call, "matches", RegexFunctions::pattern);
            case "duration" -> literal(call, "duration", GoDuration::parse);
            case "timestamp" -> literal(call, "timestamp", GoTimestamps::parse);
            case "format" -> {
                format(expr, call);
                // Do not visit the arguments: unlike other list literals, format's list may mix
                // types.
                return;
            }
            default -> {
                // Other functions have no literal arguments to validate.
            }
        }
        super.visit(expr, call);
    }

    @Override
    protected void visit(CelExpr expr, CelList list) {
        CelType first = null;
        for (int index = 0; index < list.elements().size(); index++) {
            CelExpr element = list.elements().get(index);
            first = requireSameType(first, element, list.optionalIndices().contains(index));
        }
        super.visit(expr, list);
    }

    @Override
    protected void visit(CelExpr expr, CelMap map) {
        CelType key = null;
        CelType value = null;
        for (CelMap.Entry entry : map.entries()) {
            key = requireSameType(key, entry.key(), false);
            value = requireSameType(value, entry.value(), entry.optionalEntry());
        }
        super.visit(expr, map);
    }

    /**
     * Reports an error if an element's type differs from {@code first}. Returns the first element's
     * type.
     */
    private CelType requireSameType(@Nullable CelType first, CelExpr element, boolean optional) {
        CelType type = tree.getTypeOrThrow(element.id());
        // For an optional element, compare the content type. dyn and null have none.
        boolean known = optional && !type.parameters().isEmpty();
        CelType content = known ? type.parameters().getFirst() : type;
        if (first != null && !first.equals(content)) {
            error(
                    element,
                    "expected type '%s' but found '%s'"
                            .formatted(
                                    ExpressionEnvironment.typeName(first),
                                    ExpressionEnvironment.typeName(content)));
        }
        return first == null ? content : first;
    }

    private void literal(CelCall call, String function, Consumer<String> reader) {
        CelExpr argument = call.args().getLast();
        if (isText(argument)) {
            try {
                reader.accept(argument.constant().stringValue());
            } catch (CelException | IllegalArgumentException failed) {
                error(argument, "invalid " + function + " argument");
            }
        }
    }

    private static boolean isText(CelExpr argument) {
        return argument.getKind() == Kind.CONSTANT
                && argument.constant().getKind() == CelConstant.Kind.STRING_VALUE;
    }

    private void format(CelExpr expr, CelCall call) {
        CelExpr format = call.target().orElseThrow();
        if (!isText(format) || call.args().getFirst().getKind() != Kind.LIST) {
            return;
        }
        List<CelExpr> arguments = call.args().getFirst().list().elements();
        List<FormatClause> clauses;
        try {
            clauses = FormatClause.parse(format.constant().stringValue());
        } catch (CelException e) {
            error(expr, String.valueOf(e.getMessage()));
            return;
        }
        int needed = clauses.size() - 1;
        for (int index = 0; index < Math.min(needed, arguments.size()); index++) {
            CelType type = tree.getTypeOrThrow(arguments.get(index).id());
            String wrong =
                    type.kind() == CelKind.DYN ? null : clauses.get(index).typeError(type.name());
            if (wrong != null) {
                error(arguments.get(index), "error during formatting: " + wrong);
            }
        }
        if (needed > arguments.size()) {
            error(expr, "index " + arguments.size() + " out of range");
        } else if (needed < arguments.size()) {
            error(expr, FormatClause.tooMany(needed, arguments.size()));
        }
    }

    private void error(CelExpr place, String message) {
        Integer offset = tree.getSource().getPositionsMap().getOrDefault(place.id(), 0);
        CelSourceLocation location =
                tree.getSource().getOffsetLocation(offset).orElse(CelSourceLocation.of(1, 0));
        errors.add(CompileErrorMessages.at(location, message, expression));
    }
}
