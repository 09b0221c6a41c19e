package dev.kaptan.cel.program;

import com.google.common.collect.ImmutableList;

import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.parser.CelMacro;
import dev.cel.parser.CelMacroExprFactory;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The non-standard CEL macros: two-variable comprehensions, the macros for optional values, and
 * {@code sortBy}.
 */
final class ExtensionMacros {

    /** The function that adds an entry to the map that a comprehension builds. */
    static final String INSERT = "@insert";

    /** The iteration variable of a comprehension that only declares its accumulator. */
    static final String UNUSED = "#unused";

    private static final String UNSORTED = "@unsorted";

    private static final String ACCUMULATOR = "@result";

    private ExtensionMacros() {}

    static List<CelMacro> all() {
        return List.of(
                CelMacro.newReceiverMacro("all", 3, ExtensionMacros::all),
                CelMacro.newReceiverMacro("exists", 3, ExtensionMacros::exists),
                CelMacro.newReceiverMacro("existsOne", 3, ExtensionMacros::existsOne),
                CelMacro.newReceiverMacro("exists_one", 3, ExtensionMacros::existsOne),
                CelMacro.newReceiverMacro("transformList", 3, ExtensionMacros::transformList),
                CelMacro.newReceiverMacro("transformList", 4, ExtensionMacros::transformList),
                CelMacro.newReceiverMacro("transformMap", 3, ExtensionMacros::transformMap),
                CelMacro.newReceiverMacro("transformMap", 4, ExtensionMacros::transformMap),
                CelMacro.newReceiverMacro(
                        "transformMapEntry", 3, ExtensionMacros::transformMapEntry),
                CelMacro.newReceiverMacro(
                        "transformMapEntry", 4, ExtensionMacros::transformMapEntry),
                CelMacro.newReceiverMacro("optMap", 2, (f, t, a) -> optMap(f, t, a, true)),
                CelMacro.newReceiverMacro("optFlatMap", 2, (f, t, a) -> optMap(f, t, a, false)),
                CelMacro.newReceiverMacro("sortBy", 2, ExtensionMacros::sortBy));
    }

    /**
     * Returns the macro {@code cel.bind(name, value, expression)}, which binds a local variable.
     */
    static CelMacro bind() {
        return CelMacro.newReceiverMacro("bind", 3, ExtensionMacros::bind);
    }

    private static Optional<CelExpr> bind(
            CelMacroExprFactory factory, CelExpr target, ImmutableList<CelExpr> arguments) {
        if (target.getKind() != Kind.IDENT || !target.ident().name().equals("cel")) {
            return Optional.empty();
        }
        CelExpr variable = arguments.getFirst();
        if (variable.getKind() != Kind.IDENT) {
            return Optional.of(
                    factory.reportError("cel.bind() variable names must be simple identifiers"));
        }
        return Optional.of(
                factory.fold(
                        UNUSED,
                        factory.newList(),
                        variable.ident().name(),
                        arguments.get(1),
                        factory.newBoolLiteral(false),
                        factory.copy(variable),
                        arguments.get(2)));
    }

    private record ComprehensionBuilder(
            CelMacroExprFactory factory, CelExpr range, List<CelExpr> arguments) {

        CelExpr accumulator() {
            return factory.newIdentifier(ACCUMULATOR);
        }

        Optional<CelExpr> fold(CelExpr start, CelExpr condition, CelExpr step, CelExpr result) {
            for (CelExpr variable : arguments.subList(0, 2)) {
                if (variable.getKind() != Kind.IDENT) {
                    return Optional.of(factory.reportError("argument must be a simple name"));
                }
            }
            String first = arguments.get(0).ident().name();
            String second = arguments.get(1).ident().name();
            if (first.equals(second)) {
                return Optional.of(factory.reportError("duplicate variable name: " + first));
            }
            return Optional.of(
                    factory.fold(
                            first, second, range, ACCUMULATOR, start, condition, step, result));
        }

        /** Makes the loop step conditional on the macro's optional filter argument. */
        CelExpr filtered(CelExpr step) {
            return arguments.size() < 4
                    ? step
                    : factory.newGlobalCall("_?_:_", arguments.get(2), step, accumulator());
        }
    }

    private static Optional<CelExpr> all(
            CelMacroExprFactory factory, CelExpr range, ImmutableList<CelExpr> arguments) {
        var comprehensionBuilder = new ComprehensionBuilder(factory, range, arguments);
        return comprehensionBuilder.fold(
                factory.newBoolLiteral(true),
                factory.newGlobalCall("@not_strictly_false", comprehensionBuilder.accumulator()),
                factory.newGlobalCall("_&&_", comprehensionBuilder.accumulator(), arguments.get(2)),
                comprehensionBuilder.accumulator());
    }

    private static Optional<CelExpr> exists(
            CelMacroExprFactory factory, CelExpr range, ImmutableList<CelExpr> arguments) {
        var comprehensionBuilder = new ComprehensionBuilder(factory, range, arguments);
        return comprehensionBuilder.fold(
                factory.newBoolLiteral(false),
                factory.newGlobalCall(
                        "@not_strictly_false",
                        factory.newGlobalCall("!_", comprehensionBuilder.accumulator())),
                factory.newGlobalCall("_||_", comprehensionBuilder.accumulator(), arguments.get(2)),
                comprehensionBuilder.accumulator());
    }

    private static Optional<CelExpr> existsOne(
            CelMacroExprFactory factory, CelExpr range, ImmutableList<CelExpr> arguments) {
        var comprehensionBuilder = new ComprehensionBuilder(factory, range, arguments);
        CelExpr more =
                factory.newGlobalCall(
                        "_+_", comprehensionBuilder.accumulator(), factory.newIntLiteral(1));
        return comprehensionBuilder.fold(
                factory.newIntLiteral(0),
                factory.newBoolLiteral(true),
                factory.newGlobalCall(
                        "_?_:_", arguments.get(2), more, comprehensionBuilder.accumulator()),
                factory.newGlobalCall(
                        "_==_", comprehensionBuilder.accumulator(), factory.newIntLiteral(1)));
    }

    private static Optional<CelExpr> transformList(
            CelMacroExprFactory factory, CelExpr range, ImmutableList<CelExpr> arguments) {
        var comprehensionBuilder = new ComprehensionBuilder(factory, range, arguments);
        CelExpr element = factory.newList(arguments.getLast());
        return comprehensionBuilder.fold(
                factory.newList(),
                factory.newBoolLiteral(true),
                comprehensionBuilder.filtered(
                        factory.newGlobalCall("_+_", comprehensionBuilder.accumulator(), element)),
                comprehensionBuilder.accumulator());
    }

    private static Optional<CelExpr> transformMap(
            CelMacroExprFactory factory, CelExpr range, ImmutableList<CelExpr> arguments) {
        return map(
                factory,
                range,
                arguments,
                (comprehensionBuilder, value) ->
                        factory.newGlobalCall(
                                INSERT,
                                comprehensionBuilder.accumulator(),
                                factory.copy(arguments.get(0)),
                                value));
    }

    private static Optional<CelExpr> transformMapEntry(
            CelMacroExprFactory factory, CelExpr range, ImmutableList<CelExpr> arguments) {
        return map(
                factory,
                range,
                arguments,
                (comprehensionBuilder, entry) ->
                        factory.newGlobalCall(INSERT, comprehensionBuilder.accumulator(), entry));
    }

    private static Optional<CelExpr> map(
            CelMacroExprFactory factory,
            CelExpr range,
            List<CelExpr> arguments,
            BiFunction<ComprehensionBuilder, CelExpr, CelExpr> insert) {
        var comprehensionBuilder = new ComprehensionBuilder(factory, range, arguments);
        return comprehensionBuilder.fold(
                factory.newMap(),
                factory.newBoolLiteral(true),
                comprehensionBuilder.filtered(
                        insert.apply(comprehensionBuilder, arguments.getLast())),
                comprehensionBuilder.accumulator());
    }

    /**
     * Expands {@code optMap} and {@code optFlatMap}, which apply an expression to an optional's
     * value if it is present.
     */
    private static Optional<CelExpr> optMap(
            CelMacroExprFactory factory,
            CelExpr target,
            ImmutableList<CelExpr> arguments,
            boolean wrap) {
        CelExpr variable = arguments.getFirst();
        if (variable.getKind() != Kind.IDENT) {
            return Optional.of(factory.reportError("argument must be a simple name"));
        }
        CelExpr bound =
                factory.fold(
                        UNUSED,
                        factory.newList(),
                        variable.ident().name(),
                        factory.newReceiverCall("value", factory.copy(target)),
                        factory.newBoolLiteral(false),
                        factory.copy(variable),
                        arguments.get(1));
        return Optional.of(
                factory.newGlobalCall(
                        "_?_:_",
                        factory.newReceiverCall("hasValue", target),
                        wrap ? factory.newGlobalCall("optional.of", bound) : bound,
                        factory.newGlobalCall("optional.none")));
    }

    private static Optional<CelExpr> sortBy(
            CelMacroExprFactory factory, CelExpr target, ImmutableList<CelExpr> arguments) {
        CelExpr variable = arguments.getFirst();
        if (variable.getKind() != Kind.IDENT) {
            return Optional.of(factory.reportError("sortBy(): variable must be a simple name"));
        }
        CelExpr accumulator = factory.newIdentifier(ACCUMULATOR);
        CelExpr keys =
                factory.fold(
                        variable.ident().name(),
                        factory.newIdentifier(UNSORTED),
                        ACCUMULATOR,
                        factory.newList(),
                        factory.newBoolLiteral(true),
                        factory.newGlobalCall(
                                "_+_", accumulator, factory.newList(arguments.get(1))),
                        factory.newIdentifier(ACCUMULATOR));
        return Optional.of(
                factory.fold(
                        UNUSED,
                        factory.newList(),
                        UNSORTED,
                        target,
                        factory.newBoolLiteral(false),
                        factory.newIdentifier(UNSORTED),
                        factory.newReceiverCall("@sortBy", factory.newIdentifier(UNSORTED), keys)));
    }
}
