package dev.kaptan.cel.program;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.CelCall;
import dev.cel.common.ast.CelExpr.CelComprehension;
import dev.cel.common.ast.CelExpr.CelMap;
import dev.cel.common.ast.CelExpr.CelSelect;
import dev.cel.common.ast.CelExpr.CelStruct;
import dev.kaptan.cel.library.FunctionLibrary;
import dev.kaptan.cel.library.LibraryFunction;
import dev.kaptan.cel.program.AccessEvalNodes.FieldSelection;
import dev.kaptan.cel.program.AccessEvalNodes.PresenceTest;
import dev.kaptan.cel.program.AccessEvalNodes.Variable;
import dev.kaptan.cel.program.ConstructionEvalNodes.Comprehension;
import dev.kaptan.cel.program.ConstructionEvalNodes.CreateList;
import dev.kaptan.cel.program.ConstructionEvalNodes.CreateMap;
import dev.kaptan.cel.program.ConstructionEvalNodes.CreateObject;
import dev.kaptan.cel.program.ConstructionEvalNodes.ElementInitializer;
import dev.kaptan.cel.program.EvalNode.Constant;
import dev.kaptan.cel.program.ShortCircuitEvalNodes.AndOr;
import dev.kaptan.cel.program.ShortCircuitEvalNodes.Conditional;
import dev.kaptan.cel.program.ShortCircuitEvalNodes.NotStrictlyFalse;
import dev.kaptan.cel.program.ShortCircuitEvalNodes.OptionalOr;
import dev.kaptan.cel.value.BytesValue;
import dev.kaptan.cel.value.CelNull;
import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.TypeValue;
import dev.kaptan.cel.value.UInt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Converts a type-checked syntax tree into evaluation nodes. */
final class ProgramPlanner {

    /**
     * The conversion functions, which are evaluated at compile time if their argument is a literal.
     */
    private static final Set<String> CONVERSIONS =
            Set.of(
                    "bool",
                    "bytes",
                    "double",
                    "duration",
                    "dyn",
                    "int",
                    "string",
                    "timestamp",
                    "type",
                    "uint");

    private final CelAbstractSyntaxTree tree;
    private final Map<String, Integer> slots = new HashMap<>();
    private int slotCount;

    /** Creates a planner that assigns the first frame slots to the given variables. */
    ProgramPlanner(CelAbstractSyntaxTree tree, List<String> variables) {
        this.tree = tree;
        for (String variable : variables) {
            slots.put(variable, slotCount++);
        }
    }

    /**
     * Builds the root node.
     *
     * @throws dev.kaptan.cel.value.CelException if a literal cannot be converted
     */
    EvalNode plan() {
        return plan(tree.getExpr());
    }

    /** Returns the number of variable slots that an evaluation frame needs. */
    int slotCount() {
        return slotCount;
    }

    private EvalNode plan(CelExpr expression) {
        return switch (expression.getKind()) {
            case CONSTANT -> new Constant(value(expression.constant()));
            case IDENT -> name(expression.ident().name());
            case SELECT -> select(expression.select());
            case CALL -> call(expression.call());
            case LIST -> list(expression);
            case MAP -> map(expression.map());
            case COMPREHENSION -> fold(expression.comprehension());
            case STRUCT -> object(expression.struct());
            case NOT_SET -> throw new IllegalArgumentException("an expression is missing");
        };
    }

    static Object value(CelConstant constant) {
        return switch (constant.getKind()) {
            case BOOLEAN_VALUE -> constant.booleanValue();
            case INT64_VALUE -> constant.int64Value();
            case UINT64_VALUE -> new UInt(constant.uint64Value().longValue());
            case DOUBLE_VALUE -> constant.doubleValue();
            case STRING_VALUE -> constant.stringValue();
            case BYTES_VALUE -> new BytesValue(constant.bytesValue().toByteArray());
            case NULL_VALUE -> CelNull.NULL;
            case NOT_SET, TIMESTAMP_VALUE, DURATION_VALUE ->
                    throw new IllegalArgumentException("unknown constant " + constant);
        };
    }

    /** Resolves an identifier to a variable, or else to a type name such as {@code int}. */
    private EvalNode name(String name) {
        Integer slot = slots.get(name);
        return slot == null ? new Constant(new TypeValue(name)) : new Variable(name, slot);
    }

    private EvalNode select(CelSelect select) {
        EvalNode operand = plan(select.operand());
        return select.testOnly()
                ? new PresenceTest(operand, select.field())
                : new FieldSelection(operand, select.field());
    }

    private EvalNode call(CelCall call) {
        var arguments = new ArrayList<EvalNode>();
        call.target().ifPresent(target -> arguments.add(plan(target)));
        call.args().forEach(argument -> arguments.add(plan(argument)));
        return switch (call.function()) {
            case "_&&_" -> new AndOr(arguments.get(0), arguments.get(1), false);
            case "_||_" -> new AndOr(arguments.get(0), arguments.get(1), true);
            case "_?_:_" -> new Conditional(arguments.get(0), arguments.get(1), arguments.get(2));
            case "or" -> new OptionalOr(arguments.get(0), arguments.get(1), false);
            case "orValue" -> new OptionalOr(arguments.get(0), arguments.get(1), true);
            case "@not_strictly_false" -> new NotStrictlyFalse(arguments.getFirst());
            default -> function(call.function(), arguments);
        };
    }

    private static EvalNode function(String name, List<EvalNode> arguments) {
        LibraryFunction function = FunctionLibrary.kubernetes().find(name);
        if (function == null) {
            throw new IllegalArgumentException("no function " + name);
        }
        if (CONVERSIONS.contains(name) && arguments.getFirst() instanceof Constant(Object value)) {
            return new Constant(
                    CallEvalNode.call(
                            function, new Object[] {value}, new CostBudget(Long.MAX_VALUE)));
        }
        return new CallEvalNode(function, RuntimeCallCost.of(name), arguments);
    }

    private EvalNode list(CelExpr expression) {
        List<Integer> optional = expression.list().optionalIndices();
        var elements = new ArrayList<ElementInitializer>();
        for (CelExpr element : expression.list().elements()) {
            elements.add(new ElementInitializer(plan(element), optional.contains(elements.size())));
        }
        if (optional.isEmpty() && elements.stream().allMatch(e -> e.node() instanceof Constant)) {
            return new Constant(elements.stream().map(e -> ((Constant) e.node()).value()).toList());
        }
        return new CreateList(elements);
    }

    private EvalNode map(CelMap map) {
        var keys = new ArrayList<EvalNode>();
        var values = new ArrayList<ElementInitializer>();
        for (CelMap.Entry entry : map.entries()) {
            keys.add(plan(entry.key()));
            values.add(new ElementInitializer(plan(entry.value()), entry.optionalEntry()));
        }
        return new CreateMap(keys, values);
    }

    private EvalNode object(CelStruct struct) {
        var names = new ArrayList<String>();
        var values = new ArrayList<ElementInitializer>();
        for (CelStruct.Entry entry : struct.entries()) {
            names.add(entry.fieldKey());
            values.add(new ElementInitializer(plan(entry.value()), entry.optionalEntry()));
        }
        return new CreateObject(struct.messageName(), names, values);
    }

    private EvalNode fold(CelComprehension loop) {
        EvalNode range = plan(loop.iterRange());
        EvalNode start = plan(loop.accuInit());
        var outside = new HashMap<>(slots);
        int accumulator = declare(loop.accuVar());
        int first = declare(loop.iterVar());
        int second = loop.iterVar2().isEmpty() ? -1 : declare(loop.iterVar2());
        EvalNode condition = plan(loop.loopCondition());
        EvalNode step = plan(loop.loopStep());
        slots.clear();
        slots.putAll(outside);
        slots.put(loop.accuVar(), accumulator);
        EvalNode result = plan(loop.result());
        slots.clear();
        slots.putAll(outside);
        return new Comprehension(range, first, second, accumulator, start, condition, step, result);
    }

    private int declare(String name) {
        slots.put(name, slotCount);
        return slotCount++;
    }
}
