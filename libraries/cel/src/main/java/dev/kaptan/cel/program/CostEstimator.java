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
            List<String> path, @Nullable CostRange size, @Nullable ElementSizes elementSizes) {}

    /** The initial value for {@code union}: its union with any range is that range. */
    private static final CostRange EMPTY_RANGE = new CostRange(-1, 0);

    private final CelAbstractSyntaxTree tree;
    private final Map<String, DeclaredType> variables;
    private final Map<Long, List<String>> paths = new HashMap<>();
    private final Map<Long, CostRange> sizes = new HashMap<>();
    private final Map<Long, ElementSizes> contents = new HashMap<>();
    private final Map<String, ComprehensionVariable> locals = new HashMap<>();

    CostEstimator(CelAbstractSyntaxTree tree, Map<String, DeclaredType> variables) {
        this.tree = tree;
        this.variables = variables;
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
            case COMPREHENSION -> loop(expression, expression.comprehension());
            case STRUCT -> object(expression.struct());
            case CONSTANT, NOT_SET -> CostRange.ZERO;
        };
    }

    private CostRange name(CelExpr expression) {
        String name = expression.ident().name();
        ComprehensionVariable comprehensionVariable = locals.get(name);
        paths.put(
                expression.id(),
                comprehensionVariable == null ? List.of(name) : comprehensionVariable.path());
        return CostRange.ONE;
    }

    private CostRange select(CelExpr expression, CelSelect select) {
        CostRange operand = cost(select.operand());
        if (select.testOnly()) {
            return operand;
        }
        paths.put(expression.id(), childPath(path(select.operand()), select.field()));
        CelKind kind = type(select.operand()).kind();
        boolean charged =
                kind == CelKind.MAP || kind == CelKind.STRUCT || kind == CelKind.TYPE_PARAM;
        return charged ? operand.plus(CostRange.ONE) : operand;
    }

    private static List<String> childPath(List<String> path, String step) {
        if (path.isEmpty()) {
            return path;
        }
        var longer = new ArrayList<>(path);
        longer.add(step);
        return longer;
    }

    private List<String> path(CelExpr expression) {
        return paths.getOrDefault(expression.id(), List.of());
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

    private CostRange loop(CelExpr expression, CelComprehension loop) {
        CostRange sum = cost(loop.iterRange()).plus(cost(loop.accuInit()));
        var outside = new HashMap<>(locals);
        CelExpr start = loop.accuInit();
        ComprehensionVariable accumulator =
                new ComprehensionVariable(path(start), size(start), contents(start));
        locals.put(loop.accuVar(), accumulator);
        boolean list = type(loop.iterRange()).kind() == CelKind.LIST;
        if (loop.iterVar2().isEmpty()) {
            declare(loop.iterVar(), loop.iterRange(), list ? "@items" : "@keys", list);
        } else {
            declare(loop.iterVar(), loop.iterRange(), list ? "@indices" : "@keys", false);
            declare(loop.iterVar2(), loop.iterRange(), list ? "@items" : "@values", true);
        }
        CostRange step = cost(loop.loopCondition()).plus(cost(loop.loopStep()));
        locals.clear();
        locals.putAll(outside);
        locals.put(loop.accuVar(), accumulator);
        sum = sum.plus(cost(loop.result()));
        locals.clear();
        locals.putAll(outside);
        CostRange rounds = sizeOrUnknown(loop.iterRange());
        rememberResult(expression, loop, rounds);
        return sum.plus(rounds.times(step));
    }

    private void declare(String name, CelExpr range, String step, boolean value) {
        ElementSizes held = contents(range);
        CostRange size = held == null ? null : value ? held.value() : held.key();
        locals.put(name, new ComprehensionVariable(childPath(path(range), step), size, null));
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
        for (CelExpr argument : call.args()) {
            costs.add(cost(argument));
            arguments.add(operand(argument));
        }
        if (call.function().equals("dyn")) {
            remember(expression, size(call.args().getFirst()));
            return costs.getFirst().plus(CostRange.ONE);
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
                paths.put(expression.id(), childPath(path(call.args().getFirst()), step));
            }
        }
        remember(expression, size == null ? size(expression) : size);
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
        known = known == null ? declaredSize(path(expression)) : known;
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
    @Nullable CostRange declaredSize(List<String> path) {
        DeclaredType type = path.isEmpty() ? null : variables.get(path.getFirst());
        if (type == null && path.size() == 1) {
            // The identifier is a type name, such as int in type(self) == int.
            return CostRange.ZERO;
        }
        for (int index = 1; index < path.size() && type != null; index++) {
            type =
                    switch (path.get(index)) {
                        case "@items", "@values" -> type.element();
                        case "@keys" ->
                                type.kind() == DeclaredType.Kind.MAP ? DeclaredType.KEY : null;
                        default -> type.fields().get(path.get(index));
                    };
        }
        return type == null ? null : new CostRange(0, type.maxSize());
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
