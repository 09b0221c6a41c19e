package dev.kaptan.cel.program;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.CelCall;
import dev.cel.common.ast.CelExpr.CelComprehension;
import dev.cel.common.ast.CelExpr.CelMap;
import dev.cel.common.ast.CelExpr.CelSelect;
import dev.cel.common.ast.CelExpr.CelStruct;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import dev.kaptan.cel.program.CallCostEstimator.Operand;
import dev.kaptan.cel.type.DeclaredType;
import dev.kaptan.cel.value.CelValues;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Estimates an expression's minimum and maximum cost from the size bounds of its variables. The
 * formulas match <a href="https://pkg.go.dev/github.com/google/cel-go/checker#Cost">cel-go's</a>,
 * because they decide which rules a CRD may have.
 */
final class CostEstimator {

    /** The size ranges of the keys and of the elements in a list or map. */
    private record ElementSizes(CostRange key, CostRange value) {
        static @Nullable ElementSizes union(
                @Nullable ElementSizes one, @Nullable ElementSizes other) {
            return one == null || other == null
                    ? null
                    : new ElementSizes(one.key.union(other.key), one.value.union(other.value));
        }
    }

    /** A variable of a comprehension. */
    private record ComprehensionVariable(
            ValuePath path, @Nullable CostRange size, @Nullable ElementSizes elementSizes) {}

    /** The initial value for {@code union}: its union with any range is that range. */
    private static final CostRange EMPTY_RANGE = new CostRange(-1, 0);

    private final CelAbstractSyntaxTree tree;
    private final Function<String, @Nullable DeclaredType> roots;
    private final Map<Long, ValuePath> paths = new HashMap<>();
    private final Map<Long, CostRange> sizes = new HashMap<>();
    private final Map<Long, ElementSizes> contents = new HashMap<>();
    private final Map<String, ComprehensionVariable> locals = new HashMap<>();

    CostEstimator(CelAbstractSyntaxTree tree, Function<String, @Nullable DeclaredType> roots) {
        this.tree = tree;
        this.roots = roots;
    }

    CostRange total() {
        return cost(tree.getExpr());
    }

    private CostRange cost(CelExpr expression) {
        return switch (expression.getKind()) {
            case IDENT -> name(expression);
            case SELECT -> select(expression, expression.select());
            case CALL -> call(expression, expression.call());
            case LIST -> list(expression, expression.list().elements());
            case MAP -> map(expression, expression.map());
            case COMPREHENSION ->
                    isBinding(expression.comprehension())
                            ? binding(expression, expression.comprehension())
                            : loop(expression, expression.comprehension());
            case STRUCT -> object(expression.struct());
            case CONSTANT, NOT_SET -> CostRange.ZERO;
        };
    }

    private CostRange name(CelExpr expression) {
        String name = expression.ident().name();
        ComprehensionVariable comprehensionVariable = locals.get(name);
        paths.put(
                expression.id(),
                comprehensionVariable == null
                        ? ValuePath.NONE.child(name)
                        : comprehensionVariable.path());
        return CostRange.ONE;
    }

    private CostRange select(CelExpr expression, CelSelect select) {
        CostRange operand = cost(select.operand());
        if (select.testOnly()) {
            return operand;
        }
        paths.put(expression.id(), path(select.operand()).child(select.field()));
        CelKind kind = type(select.operand()).kind();
        boolean charged =
                kind == CelKind.MAP || kind == CelKind.STRUCT || kind == CelKind.TYPE_PARAM;
        return charged ? operand.plus(CostRange.ONE) : operand;
    }

    private ValuePath path(CelExpr expression) {
        return paths.getOrDefault(expression.id(), ValuePath.NONE);
    }

    /** Returns the expression's type, or {@code dyn} if the type checker assigned none. */
    private CelType type(CelExpr expression) {
        return tree.getType(expression.id()).orElse(SimpleType.DYN);
    }

    private CostRange list(CelExpr expression, List<CelExpr> elements) {
        CostRange sum = CostRange.of(ConstructionEvalNodes.LIST_COST);
        CostRange largest = elements.isEmpty() ? CostRange.ZERO : EMPTY_RANGE;
        for (CelExpr element : elements) {
            sum = sum.plus(cost(element));
            largest = largest.union(sizeOrUnknown(element));
        }
        contents.put(expression.id(), new ElementSizes(CostRange.ONE, largest));
        return sum;
    }

    private CostRange map(CelExpr expression, CelMap map) {
        CostRange sum = CostRange.of(ConstructionEvalNodes.MAP_COST);
        CostRange keys = map.entries().isEmpty() ? CostRange.ZERO : EMPTY_RANGE;
        CostRange values = keys;
        for (CelMap.Entry entry : map.entries()) {
            sum = sum.plus(cost(entry.key())).plus(cost(entry.value()));
            keys = keys.union(sizeOrUnknown(entry.key()));
            values = values.union(sizeOrUnknown(entry.value()));
        }
        contents.put(expression.id(), new ElementSizes(keys, values));
        return sum;
    }

    private CostRange object(CelStruct struct) {
        CostRange sum = CostRange.of(ConstructionEvalNodes.OBJECT_COST);
        for (CelStruct.Entry entry : struct.entries()) {
            sum = sum.plus(cost(entry.value()));
        }
        return sum;
    }

    /** Returns whether the comprehension only declares a variable, as {@code optMap} does. */
    private static boolean isBinding(CelComprehension loop) {
        return loop.iterVar().equals(ExtensionMacros.UNUSED);
    }

    private CostRange binding(CelExpr expression, CelComprehension binding) {
        CostRange sum = cost(binding.iterRange()).plus(cost(binding.accuInit()));
        var outside = new HashMap<>(locals);
        locals.put(binding.accuVar(), variable(binding.accuInit()));
        sum = sum.plus(cost(binding.result()));
        restore(outside);
        copySizes(binding.result(), expression);
        return sum;
    }

    private ComprehensionVariable variable(CelExpr value) {
        return new ComprehensionVariable(path(value), size(value), contents(value));
    }

    private void restore(Map<String, ComprehensionVariable> scope) {
        locals.clear();
        locals.putAll(scope);
    }

    private void copySizes(CelExpr from, CelExpr to) {
        remember(to, size(from));
        ElementSizes held = contents(from);
        if (held != null) {
            contents.put(to.id(), held);
        }
    }

    private CostRange loop(CelExpr expression, CelComprehension loop) {
        CostRange sum = cost(loop.iterRange()).plus(cost(loop.accuInit()));
        var outside = new HashMap<>(locals);
        ComprehensionVariable accumulator = variable(loop.accuInit());
        locals.put(loop.accuVar(), accumulator);
        boolean list = type(loop.iterRange()).kind() == CelKind.LIST;
        if (loop.iterVar2().isEmpty()) {
            declare(loop.iterVar(), loop.iterRange(), list ? "@items" : "@keys", list);
        } else {
            declare(loop.iterVar(), loop.iterRange(), list ? "@indices" : "@keys", false);
            declare(loop.iterVar2(), loop.iterRange(), list ? "@items" : "@values", true);
        }
        CostRange step = cost(loop.loopCondition()).plus(cost(loop.loopStep()));
        restore(outside);
        locals.put(loop.accuVar(), accumulator);
        sum = sum.plus(cost(loop.result()));
        restore(outside);
        CostRange rounds = sizeOrUnknown(loop.iterRange());
        rememberResult(expression, loop, rounds);
        return sum.plus(rounds.times(step));
    }

    private void declare(String name, CelExpr range, String step, boolean value) {
        ElementSizes held = contents(range);
        CostRange size = held == null ? null : value ? held.value() : held.key();
        locals.put(name, new ComprehensionVariable(path(range).child(step), size, null));
    }

    private void rememberResult(CelExpr expression, CelComprehension loop, CostRange rounds) {
        Kind start = loop.accuInit().getKind();
        if (start == Kind.CONSTANT) {
            remember(expression, size(loop.accuInit()));
        } else if (start == Kind.LIST || start == Kind.MAP) {
            remember(expression, rounds);
            ElementSizes held = contents(loop.loopStep());
            if (held != null) {
                contents.put(expression.id(), held);
            }
        }
    }

    private CostRange call(CelExpr expression, CelCall call) {
        var arguments = new ArrayList<Operand>();
        var costs = new ArrayList<CostRange>();
        if (call.function().equals("dyn")) {
            CostRange argument = cost(call.args().getFirst());
            copySizes(call.args().getFirst(), expression);
            return argument.plus(CostRange.ONE);
        }
        for (CelExpr argument : call.args()) {
            costs.add(cost(argument));
            arguments.add(operand(argument));
        }

        CostRange targetCost = call.target().map(this::cost).orElse(CostRange.ZERO);
        Operand target = call.target().map(this::operand).orElse(null);
        joinContents(expression, call);
        CostRange own = EMPTY_RANGE;
        CostRange size = null;
        for (String overload : tree.getReferenceOrThrow(expression.id()).overloadIds()) {
            var estimate =
                    new CallCostEstimator(
                            this, call.function(), overload, target, arguments, costs);
            own = own.union(estimate.cost());
            CostRange result = estimate.resultSize();
            size = result == null ? size : size == null ? result : size.union(result);
            if (overload.equals("index_list") || overload.equals("index_map")) {
                ElementSizes held = contents(call.args().getFirst());
                size = held == null ? null : held.value();
                String step = overload.equals("index_list") ? "@items" : "@values";
                paths.put(expression.id(), path(call.args().getFirst()).child(step));
            }
            size = size == null ? size(expression) : size;
        }
        remember(expression, size);
        return targetCost.plus(own);
    }

    /**
     * Records the element sizes of the result of {@code ?:} or {@code +}, as the union of the
     * operands' sizes.
     */
    private void joinContents(CelExpr expression, CelCall call) {
        int first = call.function().equals("_?_:_") ? 1 : 0;
        if (first == 1 || call.function().equals("_+_")) {
            ElementSizes held =
                    ElementSizes.union(
                            contents(call.args().get(first)), contents(call.args().get(first + 1)));
            if (held != null) {
                contents.put(expression.id(), held);
            }
        }
    }

    private Operand operand(CelExpr expression) {
        return new Operand(path(expression), type(expression), expression, size(expression));
    }

    private void remember(CelExpr expression, @Nullable CostRange size) {
        if (size != null) {
            sizes.put(expression.id(), size);
        }
    }

    private CostRange sizeOrUnknown(CelExpr expression) {
        CostRange size = size(expression);
        return size == null ? CostRange.UNKNOWN : size;
    }

    private @Nullable CostRange size(CelExpr expression) {
        CostRange known = sizes.get(expression.id());
        known = known == null ? literalSize(expression) : known;
        if (known == null) {
            known = declaredSize(path(expression));
            remember(expression, known);
        }
        if (known != null) {
            return known;
        }
        if (isScalar(type(expression))) {
            return CostRange.ONE;
        }
        ComprehensionVariable comprehensionVariable =
                expression.getKind() == Kind.IDENT ? locals.get(expression.ident().name()) : null;
        return comprehensionVariable == null ? null : comprehensionVariable.size();
    }

    private static @Nullable CostRange literalSize(CelExpr expression) {
        return switch (expression.getKind()) {
            case CONSTANT ->
                    expression.constant().getKind() == CelConstant.Kind.NOT_SET
                            ? null
                            : CostRange.of(
                                    CelValues.size(ProgramPlanner.value(expression.constant())));
            case LIST -> CostRange.of(expression.list().elements().size());
            case MAP -> CostRange.of(expression.map().entries().size());
            default -> null;
        };
    }

    /**
     * Returns the declared size range of the value at a path such as {@code self.spec}, or null if
     * it is unknown.
     */
    @Nullable CostRange declaredSize(ValuePath path) {
        return path.size(roots);
    }

    private static boolean isScalar(CelType type) {
        return switch (type.kind()) {
            case BOOL, DOUBLE, DURATION, INT, TIMESTAMP, UINT -> true;
            case OPAQUE ->
                    type.name().equals("optional_type") && isScalar(type.parameters().getFirst());
            default -> false;
        };
    }

    private @Nullable ElementSizes contents(CelExpr expression) {
        ElementSizes known = contents.get(expression.id());
        if (known == null && expression.getKind() == Kind.IDENT) {
            ComprehensionVariable comprehensionVariable = locals.get(expression.ident().name());
            return comprehensionVariable == null ? null : comprehensionVariable.elementSizes();
        }
        return known;
    }
}
