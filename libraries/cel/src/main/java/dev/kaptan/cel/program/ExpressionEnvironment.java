package dev.kaptan.cel.program;

import dev.cel.checker.CelChecker;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.common.CelValidationResult;
import dev.cel.common.CelVarDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypes;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.parser.CelMacro;
import dev.cel.parser.CelParser;
import dev.cel.parser.CelParserFactory;
import dev.cel.parser.CelStandardMacro;
import dev.kaptan.cel.type.DeclaredType;
import dev.kaptan.cel.value.CelException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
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

    private static final CelOptions OPTIONS =
            CelOptions.current()
                    .enableHeterogeneousNumericComparisons(true)
                    .enableOptionalSyntax(true)
                    .populateMacroCalls(false)
                    .maxExpressionCodePointSize(MAX_EXPRESSION_LENGTH)
                    .maxParseRecursionDepth(MAX_RECURSION_DEPTH)
                    .build();

    private static final CelParser PARSER = parser(List.of());

    /** Returns the type from which cost estimation follows a path that starts with a name. */
    private final Function<String, @Nullable DeclaredType> sizeRoots;

    private final List<String> names;
    private final CelParser parser;
    private final List<CelVarDecl> declarations = new ArrayList<>();
    private final Map<String, CelType> objects = new HashMap<>();

    /** Whether this environment is for mutation expressions. */
    private final boolean patches;

    public ExpressionEnvironment(Map<String, DeclaredType> variables) {
        this(variables, variables::get, false, PARSER);
    }

    /**
     * Creates an environment for the validation rules of a CRD. As upstream, it estimates sizes as
     * if every path started at {@code self}: a type name, or an element of a computed list, is as
     * large as {@code self}.
     */
    public static ExpressionEnvironment forRules(
            Map<String, DeclaredType> variables, DeclaredType self) {
        return new ExpressionEnvironment(variables, name -> self, false, PARSER);
    }

    /** Creates an environment that also supports {@code cel.bind()}. */
    public static ExpressionEnvironment withBindings(Map<String, DeclaredType> variables) {
        return new ExpressionEnvironment(
                variables, variables::get, false, parser(List.of(ExtensionMacros.bind())));
    }

    /**
     * Creates an environment for mutation expressions, which can also construct {@code Object},
     * nested types such as {@code Object.spec}, and {@code JSONPatch}.
     */
    public static ExpressionEnvironment forPatches(Map<String, DeclaredType> variables) {
        return new ExpressionEnvironment(variables, variables::get, true, PARSER);
    }

    private ExpressionEnvironment(
            Map<String, DeclaredType> variables,
            Function<String, @Nullable DeclaredType> sizeRoots,
            boolean patches,
            CelParser parser) {
        this.sizeRoots = sizeRoots;
        this.names = List.copyOf(variables.keySet());
        this.patches = patches;
        this.parser = parser;
        variables.forEach((name, type) ->
                declarations.add(
                        CelVarDecl.newVarDeclaration(
                                name, DeclaredTypeProvider.of(type, objects))));
    }

    private static CelParser parser(List<CelMacro> macros) {
        return CelParserFactory.standardCelParserBuilder()
                .setOptions(OPTIONS)
                .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
                .addMacros(ExtensionMacros.all())
                .addMacros(macros)
                .build();
    }

    /**
     * Compiles an expression.
     *
     * @throws CompileException if it is invalid in this environment
     */
    public CelProgram compile(String expression) throws CompileException {
        try {
            var parsed = treeOf(parser.parse(expression), expression);
            var tree = treeOf(checkerOf(parsed).check(parsed), expression);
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

    private static CelAbstractSyntaxTree treeOf(CelValidationResult result, String expression)
            throws CompileException, CelValidationException {
        if (result.hasError()) {
            throw CompileErrorMessages.of(result, expression);
        }
        return result.getAst();
    }

    /** Returns a checker that knows the functions and the object types of one expression. */
    private CelChecker checkerOf(CelAbstractSyntaxTree parsed) {
        var types = new HashMap<>(objects);
        if (patches) {
            types.putAll(ConstructedTypeCollector.of(parsed));
        }
        var called = CalledFunctions.of(parsed);
        return CelCompilerFactory.standardCelCheckerBuilder()
                .setOptions(OPTIONS)
                .setStandardEnvironmentEnabled(false)
                .setStandardDeclarations(called.standard())
                .addFunctionDeclarations(called.ofKubernetes(patches))
                .addVarDeclarations(declarations)
                .setTypeProvider(new DeclaredTypeProvider(types))
                .build();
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
