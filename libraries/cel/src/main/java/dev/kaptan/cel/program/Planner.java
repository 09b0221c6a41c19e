package dev.kaptan.cel.program;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.CelCall;
import dev.cel.common.ast.CelExpr.CelComprehension;
import dev.cel.common.ast.CelExpr.CelMap;
import dev.cel.common.ast.CelExpr.CelSelect;
import dev.cel.common.ast.CelExpr.CelStruct;
import dev.kaptan.cel.library.Function;
import dev.kaptan.cel.library.Library;
import dev.kaptan.cel.program.AccessNodes.Field;
import dev.kaptan.cel.program.AccessNodes.Presence;
import dev.kaptan.cel.program.AccessNodes.Variable;
import dev.kaptan.cel.program.LogicNodes.Conditional;
import dev.kaptan.cel.program.LogicNodes.Fallback;
import dev.kaptan.cel.program.LogicNodes.Junction;
import dev.kaptan.cel.program.LogicNodes.NotStrictlyFalse;
import dev.kaptan.cel.program.MakingNodes.Fold;
import dev.kaptan.cel.program.MakingNodes.MakeList;
import dev.kaptan.cel.program.MakingNodes.MakeMap;
import dev.kaptan.cel.program.MakingNodes.MakeObject;
import dev.kaptan.cel.program.MakingNodes.Part;
import dev.kaptan.cel.program.Node.Constant;
import dev.kaptan.cel.value.Budget;
import dev.kaptan.cel.value.Bytes;
import dev.kaptan.cel.value.Null;
import dev.kaptan.cel.value.TypeValue;
import dev.kaptan.cel.value.UInt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Turns a checked syntax tree into nodes that evaluate. */
final class Planner {

    /** Functions whose value is computed once where their argument is a literal. */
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

    /**
     * @param variables the names of the variables, whose values are in the first slots
     */
    Planner(CelAbstractSyntaxTree tree, List<String> variables) {
        this.tree = tree;
        for (String variable : variables) {
            slots.put(variable, slotCount++);
        }
    }

    /**
     * @throws dev.kaptan.cel.value.CelException if a literal cannot be converted
     */
    Node plan() {
        return plan(tree.getExpr());
    }

    /** How many slots the plan needs. */
    int slotCount() {
        return slotCount;
    }

    private Node plan(CelExpr expression) {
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
            case BYTES_VALUE -> new Bytes(constant.bytesValue().toByteArray());
            case NULL_VALUE -> Null.NULL;
            case NOT_SET, TIMESTAMP_VALUE, DURATION_VALUE ->
                    throw new IllegalArgumentException("unknown constant " + constant);
        };
    }

    /** A variable; other names that the checker let pass are types. */
    private Node name(String name) {
        Integer slot = slots.get(name);
        return slot == null ? new Constant(new TypeValue(name)) : new Variable(name, slot);
    }

    private Node select(CelSelect select) {
        Node operand = plan(select.operand());
        return select.testOnly()
                ? new Presence(operand, select.field())
                : new Field(operand, select.field());
    }

    private Node call(CelCall call) {
        var arguments = new ArrayList<Node>();
        call.target().ifPresent(target -> arguments.add(plan(target)));
        call.args().forEach(argument -> arguments.add(plan(argument)));
        return switch (call.function()) {
            case "_&&_" -> new Junction(arguments.get(0), arguments.get(1), false);
            case "_||_" -> new Junction(arguments.get(0), arguments.get(1), true);
            case "_?_:_" -> new Conditional(arguments.get(0), arguments.get(1), arguments.get(2));
            case "or" -> new Fallback(arguments.get(0), arguments.get(1), false);
            case "orValue" -> new Fallback(arguments.get(0), arguments.get(1), true);
            case "@not_strictly_false" -> new NotStrictlyFalse(arguments.getFirst());
            default -> function(call.function(), arguments);
        };
    }

    private static Node function(String name, List<Node> arguments) {
        Function function = Library.kubernetes().find(name);
        if (function == null) {
            throw new IllegalArgumentException("no function " + name);
        }
        if (CONVERSIONS.contains(name) && arguments.getFirst() instanceof Constant(Object value)) {
            return new Constant(
                    CallNode.call(function, new Object[] {value}, new Budget(Long.MAX_VALUE)));
        }
        return new CallNode(function, CallCost.of(name), arguments);
    }

    private Node list(CelExpr expression) {
        List<Integer> optional = expression.list().optionalIndices();
        var elements = new ArrayList<Part>();
        for (CelExpr element : expression.list().elements()) {
            elements.add(new Part(plan(element), optional.contains(elements.size())));
        }
        if (optional.isEmpty() && elements.stream().allMatch(e -> e.node() instanceof Constant)) {
            return new Constant(elements.stream().map(e -> ((Constant) e.node()).value()).toList());
        }
        return new MakeList(elements);
    }

    private Node map(CelMap map) {
        var keys = new ArrayList<Node>();
        var values = new ArrayList<Part>();
        for (CelMap.Entry entry : map.entries()) {
            keys.add(plan(entry.key()));
            values.add(new Part(plan(entry.value()), entry.optionalEntry()));
        }
        return new MakeMap(keys, values);
    }

    private Node object(CelStruct struct) {
        var names = new ArrayList<String>();
        var values = new ArrayList<Part>();
        for (CelStruct.Entry entry : struct.entries()) {
            names.add(entry.fieldKey());
            values.add(new Part(plan(entry.value()), entry.optionalEntry()));
        }
        return new MakeObject(struct.messageName(), names, values);
    }

    private Node fold(CelComprehension loop) {
        Node range = plan(loop.iterRange());
        Node start = plan(loop.accuInit());
        var outside = new HashMap<>(slots);
        int accumulator = declare(loop.accuVar());
        int first = declare(loop.iterVar());
        int second = loop.iterVar2().isEmpty() ? -1 : declare(loop.iterVar2());
        Node condition = plan(loop.loopCondition());
        Node step = plan(loop.loopStep());
        slots.clear();
        slots.putAll(outside);
        slots.put(loop.accuVar(), accumulator);
        Node result = plan(loop.result());
        slots.clear();
        slots.putAll(outside);
        return new Fold(range, first, second, accumulator, start, condition, step, result);
    }

    private int declare(String name) {
        slots.put(name, slotCount);
        return slotCount++;
    }
}
