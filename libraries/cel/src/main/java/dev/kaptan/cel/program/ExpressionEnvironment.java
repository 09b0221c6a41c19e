package dev.kaptan.cel.program;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.common.CelValidationResult;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypes;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.parser.CelMacro;
import dev.cel.parser.CelStandardMacro;
import dev.kaptan.cel.library.FunctionLibrary;
import dev.kaptan.cel.type.DeclaredType;
import dev.kaptan.cel.value.CelException;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** A CEL environment: declares variables and compiles expressions that use them. */
public final class ExpressionEnvironment {

    private static final int MAX_EXPRESSION_LENGTH = 100_000;
    private static final int MAX_RECURSION_DEPTH = 250;

    private static final Pattern NULL = Pattern.compile("\\bnull\\b");

    /** Returns the type from which cost estimation follows a path that starts with a name. */
    private final Function<String, @Nullable DeclaredType> sizeRoots;

    private final List<String> names;
    private final CelCompiler compiler;

    /**
     * The declared object types by name; null unless this environment is for mutation expressions.
     */
    private final @Nullable Map<String, CelType> objects;

    public ExpressionEnvironment(Map<String, DeclaredType> variables) {
        this(variables, variables::get, false, List.of());
    }

    /**
     * Creates an environment for the validation rules of a CRD. As upstream, it estimates sizes as
     * if every path started at {@code self}: a type name, or an element of a computed list, is as
     * large as {@code self}.
     */
    public static ExpressionEnvironment forRules(
            Map<String, DeclaredType> variables, DeclaredType self) {
        return new ExpressionEnvironment(variables, name -> self, false, List.of());
    }

    /** Creates an environment that also supports {@code cel.bind()}. */
    public static ExpressionEnvironment withBindings(Map<String, DeclaredType> variables) {
        return new ExpressionEnvironment(
                variables, variables::get, false, List.of(ExtensionMacros.bind()));
    }

    /**
     * Creates an environment for mutation expressions, which can also construct {@code Object},
     * nested types such as {@code Object.spec}, and {@code JSONPatch}.
     */
    public static ExpressionEnvironment forPatches(Map<String, DeclaredType> variables) {
        return new ExpressionEnvironment(variables, variables::get, true, List.of());
    }

    private ExpressionEnvironment(
            Map<String, DeclaredType> variables,
            Function<String, @Nullable DeclaredType> sizeRoots,
            boolean patches,
            List<CelMacro> macros) {
        this.sizeRoots = sizeRoots;
        this.names = List.copyOf(variables.keySet());
        var objects = new HashMap<String, CelType>();
        var builder =
                CelCompilerFactory.standardCelCompilerBuilder()
                        .setOptions(options())
                        .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
                        .addMacros(ExtensionMacros.all())
                        .addMacros(macros)
                        .addFunctionDeclarations(FunctionsHolder.FUNCTIONS);
        if (patches) {
            builder.addFunctionDeclarations(
                    SignatureParser.functions(FunctionLibrary.patchDeclarations()));
        }
        variables.forEach(
                (name, type) -> builder.addVar(name, DeclaredTypeProvider.of(type, objects)));
        this.objects = patches ? Map.copyOf(objects) : null;
        this.compiler = builder.setTypeProvider(new DeclaredTypeProvider(objects)).build();
    }

    private static final class FunctionsHolder {
        static final List<dev.cel.common.CelFunctionDecl> FUNCTIONS =
                SignatureParser.functions(FunctionLibrary.kubernetes().declarations());
    }

    private static CelOptions options() {
        return CelOptions.current()
                .enableHeterogeneousNumericComparisons(true)
                .enableOptionalSyntax(true)
                .populateMacroCalls(false)
                .maxExpressionCodePointSize(MAX_EXPRESSION_LENGTH)
                .maxParseRecursionDepth(MAX_RECURSION_DEPTH)
                .build();
    }

    /**
     * Compiles an expression.
     *
     * @throws CompileException if it is invalid in this environment
     */
    public CelProgram compile(String expression) throws CompileException {
        CelValidationResult result = compilerOf(expression).compile(expression);
        if (result.hasError()) {
            throw CompileErrorMessages.of(result, expression);
        }
        try {
            CelAbstractSyntaxTree tree = result.getAst();
            LiteralValidator.check(tree, expression);
            var planner = new ProgramPlanner(tree, names);
            EvalNode root = planner.plan();
            return new CelProgram(
                    root,
                    planner.slotCount(),
                    names,
                    used(tree),
                    typeName(tree.getResultType()),
                    new CostEstimator(tree, sizeRoots).total());
        } catch (CelException e) {
            throw new CompileException(CompileException.INSTANTIATION + e.getMessage());
        } catch (CelValidationException | IllegalArgumentException e) {
            throw new CompileException(CompileException.COMPILATION + e.getMessage());
        }
    }

    /** Returns a compiler that knows the object types that the expression constructs. */
    private CelCompiler compilerOf(String expression) {
        if (objects == null) {
            return compiler;
        }
        var all = new HashMap<>(objects);
        all.putAll(ConstructedTypeCollector.of(compiler.parse(expression)));
        return compiler.toCompilerBuilder().setTypeProvider(new DeclaredTypeProvider(all)).build();
    }

    /** Formats a type as cel-go does, which calls the null type {@code null_type}. */
    static String typeName(CelType type) {
        return NULL.matcher(CelTypes.format(type)).replaceAll("null_type");
    }

    private static Set<String> used(CelAbstractSyntaxTree tree) {
        var used = new HashSet<String>();
        tree.getReferenceMap().values().forEach(reference -> used.add(reference.name()));
        return used;
    }
}
