package dev.kaptan.cel.program;

import dev.cel.checker.CelStandardDeclarations;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.CelCall;
import dev.cel.common.ast.CelExprVisitor;
import dev.kaptan.cel.library.FunctionLibrary;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The declarations of the functions that an expression may call. For each expression, cel-java
 * compares all overloads that are declared, which takes longer than checking most expressions.
 */
final class CalledFunctions extends CelExprVisitor {

    private static final List<CelFunctionDecl> KUBERNETES =
            SignatureParser.functions(FunctionLibrary.kubernetes().declarations());
    private static final List<CelFunctionDecl> PATCHES =
            SignatureParser.functions(FunctionLibrary.patchDeclarations());

    private final Set<String> simpleNames = new HashSet<>();

    private CalledFunctions() {}

    static CalledFunctions of(CelAbstractSyntaxTree parsed) {
        var called = new CalledFunctions();
        called.visit(parsed.getExpr());
        return called;
    }

    CelStandardDeclarations standard() {
        return CelStandardDeclarations.newBuilder()
                .filterFunctions((function, overload) -> includes(function.functionName()))
                .build();
    }

    List<CelFunctionDecl> ofKubernetes(boolean withPatches) {
        return Stream.concat(KUBERNETES.stream(), withPatches ? PATCHES.stream() : Stream.empty())
                .filter(function -> includes(function.name()))
                .toList();
    }

    private boolean includes(String name) {
        return simpleNames.contains(simpleName(name));
    }

    /** The parser takes the namespace of {@code sets.contains} for the target of a call. */
    private static String simpleName(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    @Override
    protected void visit(CelExpr expr, CelCall call) {
        simpleNames.add(simpleName(call.function()));
        super.visit(expr, call);
    }
}
