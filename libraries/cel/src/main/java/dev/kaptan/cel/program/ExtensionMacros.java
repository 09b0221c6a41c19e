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
 * Macros beside the standard ones: comprehensions over index and element or key and value, those of
 * optional values, and {@code sortBy}.
 */
final class ExtensionMacros {

    /** Adds an entry to the map that a comprehension makes. */
    static final String INSERT = "@insert";

    private static final String ACCUMULATOR = "@result";

    private ExtensionMacros() {}

    static List<CelMacro> all() {
        return List.of(
                CelMacro.newReceiverMacro("all", 3, ExtensionMacros::all),
                CelMacro.newReceiverMacro("exists", 3, ExtensionMacros::exists),
                CelMacro.newReceiverMacro("existsOne", 3, ExtensionMacros::existsOne),
                CelMacro.newReceiverMacro("transformList", 3, ExtensionMacros::transformList),
                CelMacro.newReceiverMacro("transformList", 4, ExtensionMacros::transformList),
                CelMacro.newReceiverMacro("transformMap", 3, ExtensionMacros::transformMap),
                CelMacro.newReceiverMacro("transformMap", 4, ExtensionMacros::transformMap),
                CelMacro.newReceiverMacro("transformMapEntry", 3, ExtensionMacros::transformMapEntry),
                CelMacro.newReceiverMacro("transformMapEntry", 4, ExtensionMacros::transformMapEntry),
                CelMacro.newReceiverMacro("optMap", 2, (f, t, a) -> optMap(f, t, a, true)),
                CelMacro.newReceiverMacro("optFlatMap", 2, (f, t, a) -> optMap(f, t, a, false)),
                CelMacro.newReceiverMacro("sortBy", 2, ExtensionMacros::sortBy));
    }

    /** {@code cel.bind(name, value, expression)}, which names a value for an expression. */
    static CelMacro bind() {
        return CelMacro.newReceiverMacro("bind", 3, ExtensionMacros::bind);
    }

    private static Optional<CelExpr> bind(
            CelMacroExprFactory make, CelExpr target, ImmutableList<CelExpr> arguments) {
        if (target.getKind() != Kind.IDENT || !target.ident().name().equals("cel")) {
            return Optional.empty();
        }
        CelExpr variable = arguments.getFirst();
        if (variable.getKind() != Kind.IDENT) {
            return Optional.of(
                    make.reportError("cel.bind() variable names must be simple identifiers"));
        }
        return Optional.of(
                make.fold(
                        "#unused",
                        make.newList(),
                        variable.ident().name(),
                        arguments.get(1),
                        make.newBoolLiteral(false),
                        make.copy(variable),
                        arguments.get(2)));
    }

    private record ComprehensionBuilder(CelMacroExprFactory make, CelExpr range, List<CelExpr> arguments) {

        CelExpr accumulator() {
            return make.newIdentifier(ACCUMULATOR);
        }

        Optional<CelExpr> fold(CelExpr start, CelExpr condition, CelExpr step, CelExpr result) {
            for (CelExpr variable : arguments.subList(0, 2)) {
                if (variable.getKind() != Kind.IDENT) {
                    return Optional.of(make.reportError("argument must be a simple name"));
                }
            }
            String first = arguments.get(0).ident().name();
            String second = arguments.get(1).ident().name();
            if (first.equals(second)) {
                return Optional.of(make.reportError("duplicate variable name: " + first));
            }
            return Optional.of(
                    make.fold(first, second, range, ACCUMULATOR, start, condition, step, result));
        }

        /** The step where the filter holds, if there is one in the third of four arguments. */
        CelExpr filtered(CelExpr step) {
            return arguments.size() < 4
                    ? step
                    : make.newGlobalCall("_?_:_", arguments.get(2), step, accumulator());
        }
    }

    private static Optional<CelExpr> all(
            CelMacroExprFactory make, CelExpr range, ImmutableList<CelExpr> arguments) {
        var loop = new ComprehensionBuilder(make, range, arguments);
        return loop.fold(
                make.newBoolLiteral(true),
                make.newGlobalCall("@not_strictly_false", loop.accumulator()),
                make.newGlobalCall("_&&_", loop.accumulator(), arguments.get(2)),
                loop.accumulator());
    }

    private static Optional<CelExpr> exists(
            CelMacroExprFactory make, CelExpr range, ImmutableList<CelExpr> arguments) {
        var loop = new ComprehensionBuilder(make, range, arguments);
        return loop.fold(
                make.newBoolLiteral(false),
                make.newGlobalCall(
                        "@not_strictly_false", make.newGlobalCall("!_", loop.accumulator())),
                make.newGlobalCall("_||_", loop.accumulator(), arguments.get(2)),
                loop.accumulator());
    }

    private static Optional<CelExpr> existsOne(
            CelMacroExprFactory make, CelExpr range, ImmutableList<CelExpr> arguments) {
        var loop = new ComprehensionBuilder(make, range, arguments);
        CelExpr more = make.newGlobalCall("_+_", loop.accumulator(), make.newIntLiteral(1));
        return loop.fold(
                make.newIntLiteral(0),
                make.newBoolLiteral(true),
                make.newGlobalCall("_?_:_", arguments.get(2), more, loop.accumulator()),
                make.newGlobalCall("_==_", loop.accumulator(), make.newIntLiteral(1)));
    }

    private static Optional<CelExpr> transformList(
            CelMacroExprFactory make, CelExpr range, ImmutableList<CelExpr> arguments) {
        var loop = new ComprehensionBuilder(make, range, arguments);
        CelExpr element = make.newList(arguments.getLast());
        return loop.fold(
                make.newList(),
                make.newBoolLiteral(true),
                loop.filtered(make.newGlobalCall("_+_", loop.accumulator(), element)),
                loop.accumulator());
    }

    private static Optional<CelExpr> transformMap(
            CelMacroExprFactory make, CelExpr range, ImmutableList<CelExpr> arguments) {
        return map(
                make,
                range,
                arguments,
                (loop, value) ->
                        make.newGlobalCall(
                                INSERT, loop.accumulator(), make.copy(arguments.get(0)), value));
    }

    private static Optional<CelExpr> transformMapEntry(
            CelMacroExprFactory make, CelExpr range, ImmutableList<CelExpr> arguments) {
        return map(
                make,
                range,
                arguments,
                (loop, entry) -> make.newGlobalCall(INSERT, loop.accumulator(), entry));
    }

    private static Optional<CelExpr> map(
            CelMacroExprFactory make,
            CelExpr range,
            List<CelExpr> arguments,
            BiFunction<ComprehensionBuilder, CelExpr, CelExpr> insert) {
        var loop = new ComprehensionBuilder(make, range, arguments);
        return loop.fold(
                make.newMap(),
                make.newBoolLiteral(true),
                loop.filtered(insert.apply(loop, arguments.getLast())),
                loop.accumulator());
    }

    /** {@code target.hasValue() ? optional.of(bind(variable, target.value())) : none}. */
    private static Optional<CelExpr> optMap(
            CelMacroExprFactory make,
            CelExpr target,
            ImmutableList<CelExpr> arguments,
            boolean wrap) {
        CelExpr variable = arguments.getFirst();
        if (variable.getKind() != Kind.IDENT) {
            return Optional.of(make.reportError("argument must be a simple name"));
        }
        CelExpr bound =
                make.fold(
                        "#unused",
                        make.newList(),
                        variable.ident().name(),
                        make.newReceiverCall("value", make.copy(target)),
                        make.newBoolLiteral(false),
                        make.copy(variable),
                        arguments.get(1));
        return Optional.of(
                make.newGlobalCall(
                        "_?_:_",
                        make.newReceiverCall("hasValue", target),
                        wrap ? make.newGlobalCall("optional.of", bound) : bound,
                        make.newGlobalCall("optional.none")));
    }

    private static Optional<CelExpr> sortBy(
            CelMacroExprFactory make, CelExpr target, ImmutableList<CelExpr> arguments) {
        CelExpr variable = arguments.getFirst();
        if (variable.getKind() != Kind.IDENT) {
            return Optional.of(make.reportError("sortBy(): variable must be a simple name"));
        }
        CelExpr accumulator = make.newIdentifier(ACCUMULATOR);
        CelExpr keys =
                make.fold(
                        variable.ident().name(),
                        make.copy(target),
                        ACCUMULATOR,
                        make.newList(),
                        make.newBoolLiteral(true),
                        make.newGlobalCall("_+_", accumulator, make.newList(arguments.get(1))),
                        make.newIdentifier(ACCUMULATOR));
        return Optional.of(make.newReceiverCall("@sortBy", target, keys));
    }
}
