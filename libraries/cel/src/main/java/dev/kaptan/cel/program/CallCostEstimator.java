package dev.kaptan.cel.program;

import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/**
 * Estimates the cost and result size of one call, with the formulas of cel-go and the Kubernetes
 * CEL library. A change here changes which CRDs are accepted.
 */
final class CallCostEstimator {

    /**
     * The target or an argument of a call.
     *
     * @param path its field path from a variable, such as {@code self.spec}; empty for a computed
     *     value
     */
    record Operand(ValuePath path, CelType type, CelExpr expression, @Nullable CostRange size) {
        CostRange sizeOrUnknown() {
            return size == null ? CostRange.UNKNOWN : size;
        }
    }

    private static final double CHARACTER = RuntimeCallCost.CHARACTER;

    /** The size of an IP address in bytes. */
    private static final CostRange ADDRESS = new CostRange(4, 16);

    private static final int MAX_FORMAT_PATTERN_LENGTH = 128;

    private static final int MAX_FORMAT_NAME_LENGTH = 64;
    private static final long UNBOUNDED = CostRange.UNKNOWN.max();

    private final CostEstimator estimate;
    private final String function;
    private final String overload;
    private final @Nullable Operand target;
    private final List<Operand> arguments;
    private final List<CostRange> argumentCosts;

    CallCostEstimator(
            CostEstimator estimate,
            String function,
            String overload,
            @Nullable Operand target,
            List<Operand> arguments,
            List<CostRange> argumentCosts) {
        this.estimate = estimate;
        this.function = function;
        this.overload = overload;
        this.target = target;
        this.arguments = arguments;
        this.argumentCosts = argumentCosts;
    }

    /** Returns the cost of the call, including evaluating its arguments but not its target. */
    CostRange cost() {
        return switch (function) {
            case "_&&_", "_||_" ->
                    new CostRange(
                            argumentCosts.get(0).min(),
                            argumentCosts.get(0).plus(argumentCosts.get(1)).max());
            case "_?_:_" ->
                    argumentCosts.get(0).plus(argumentCosts.get(1).union(argumentCosts.get(2)));
            default ->
                    argumentCosts.stream()
                            .reduce(CostRange.ZERO, CostRange::plus)
                            .plus(target == null ? global() : member(target));
        };
    }

    private CostRange size(int argument) {
        return arguments.get(argument).sizeOrUnknown();
    }

    private CostRange global() {
        return switch (overload) {
            case "string_to_bytes", "bytes_to_string" -> size(0).times(CHARACTER);
            case "in_list" -> size(1);
            case "add_string", "add_bytes" -> size(0).plus(size(1)).times(CHARACTER);
            case "equals" -> equality();
            case "not_equals",
                    "less_string",
                    "less_equals_string",
                    "greater_string",
                    "greater_equals_string",
                    "less_bytes",
                    "less_equals_bytes",
                    "greater_bytes",
                    "greater_equals_bytes" ->
                    comparison();
            default -> globalFunction();
        };
    }

    private CostRange globalFunction() {
        return switch (function) {
            case "url",
                    "jsonpatch.escapeKey",
                    "strings.quote",
                    "ip",
                    "cidr",
                    "isIP",
                    "isCIDR",
                    "quantity",
                    "isQuantity",
                    "semver",
                    "isSemver" ->
                    size(0).times(CHARACTER);
            case "ip.isCanonical" -> size(0).times(2 * CHARACTER);
            case "sets.contains", "sets.intersects" -> size(0).times(size(1)).plus(CostRange.ONE);
            case "sets.equivalent" -> size(0).times(size(1)).times(2.0).plus(CostRange.ONE);
            case "lists.range" -> allocation(CostRange.of(literal(0, UNBOUNDED)), 1);
            default -> CostRange.ONE;
        };
    }

    private CostRange equality() {
        String type = arguments.getFirst().type().name();
        if (!type.equals(arguments.getLast().type().name())) {
            return comparison();
        }
        return switch (type) {
            case "net.IP", "net.CIDR", "kubernetes.Quantity", "kubernetes.Semver" -> CostRange.ONE;
            case "kubernetes.NamedFormat" ->
                    new CostRange(1, MAX_FORMAT_NAME_LENGTH).times(CHARACTER);
            case "kubernetes.URL" ->
                    new CostRange(
                                    1,
                                    Objects.requireNonNullElse(
                                                    arguments.getLast().size(), CostRange.ONE)
                                            .max())
                            .times(CHARACTER);
            default -> comparison();
        };
    }

    /** Returns the cost of a call that creates a list in so many steps. */
    private static CostRange allocation(CostRange steps, double costPerStep) {
        return steps.times(costPerStep).plus(CostRange.of(RuntimeCallCost.LIST_CALL));
    }

    /**
     * Returns an argument that is an integer literal, but at least 0, or else {@code otherwise}.
     */
    private long literal(int argument, long otherwise) {
        CelExpr expression = arguments.get(argument).expression();
        return isInteger(expression) ? Math.max(0, expression.constant().int64Value()) : otherwise;
    }

    private static boolean isInteger(CelExpr expression) {
        return expression.getKind() == Kind.CONSTANT
                && expression.constant().getKind() == CelConstant.Kind.INT64_VALUE;
    }

    private CostRange slice(Operand list) {
        return CostRange.of(literal(1, list.sizeOrUnknown().max()) - literal(0, 0));
    }

    private static CostRange pairs(Operand list) {
        return list.sizeOrUnknown().times(list.sizeOrUnknown());
    }

    private static CostRange sorting(Operand keys) {
        boolean text =
                keys.type().parameters().stream()
                        .map(CelType::kind)
                        .anyMatch(kind ->
                                kind == CelKind.STRING
                                        || kind == CelKind.BYTES
                                        || kind == CelKind.DYN);
        return allocation(pairs(keys), text ? 2 + CHARACTER : 2);
    }

    private CostRange comparison() {
        long one = size(0).max();
        long other = size(1).max();
        long most = Long.compareUnsigned(one, other) < 0 ? one : other;
        return new CostRange(most == 0 ? 0 : 1, most).times(CHARACTER);
    }

    private CostRange member(Operand on) {
        CostRange size = on.sizeOrUnknown();
        return switch (function) {
            case "check" -> CostRange.of(RuntimeCallCost.AUTHORIZATION);
            case "isSorted", "sum", "max", "min", "indexOf", "lastIndexOf" -> perElement(on);
            case "lowerAscii", "upperAscii", "substring", "trim", "format" -> size.times(CHARACTER);
            case "replace", "split" -> size.times(2 * CHARACTER);
            case "join" -> joined(on).times(CHARACTER);
            case "startsWith", "endsWith" -> size(0).times(CHARACTER);
            case "contains" -> size.times(CHARACTER).times(size(0).times(CHARACTER));
            case "matches", "find", "findAll" ->
                    size.plus(CostRange.ONE)
                            .times(CHARACTER)
                            .times(size(0).times(RuntimeCallCost.REGEX_CHARACTER));
            case "validate" ->
                    size(0).times(CHARACTER)
                            .times(MAX_FORMAT_PATTERN_LENGTH * RuntimeCallCost.REGEX_CHARACTER);
            case "fieldSelector", "labelSelector" -> RuntimeCallCost.selector(size(0));
            case "slice" -> allocation(slice(on), 1);
            case "reverse" -> allocation(size, 1);
            case "flatten" ->
                    allocation(
                            size,
                            arguments.isEmpty() ? 1 : CostRange.toDouble(literal(0, UNBOUNDED)));
            case "distinct" -> allocation(pairs(on), 2);
            case "sort" -> sorting(on);
            case "@sortBy" -> sorting(arguments.getFirst());
            case "containsIP" -> ADDRESS.plus(ADDRESS).times(CHARACTER).plus(parsing());
            case "containsCIDR" ->
                    ADDRESS.plus(ADDRESS)
                            .times(CHARACTER)
                            .plus(ADDRESS.times(CHARACTER))
                            .plus(CostRange.ONE)
                            .plus(parsing());
            default -> CostRange.ONE;
        };
    }

    /**
     * Returns the cost of parsing the first argument as an IP or CIDR; zero if it is not a string.
     */
    private CostRange parsing() {
        return overload.endsWith("(string) bool") ? size(0).times(CHARACTER) : CostRange.ZERO;
    }

    private CostRange perElement(Operand list) {
        if (list.type().kind() != CelKind.LIST) {
            return list.sizeOrUnknown().times(CHARACTER);
        }
        CelKind kind = list.type().parameters().getFirst().kind();
        CostRange each =
                kind == CelKind.STRING || kind == CelKind.BYTES
                        ? CostRange.ONE.plus(elementSize(list).times(CHARACTER))
                        : CostRange.ONE;
        return list.sizeOrUnknown().times(each);
    }

    private CostRange elementSize(Operand list) {
        CostRange size =
                list.path().isEmpty()
                        ? null
                        : estimate.declaredSize(list.path().copy().child("@items"));
        return size == null ? CostRange.UNKNOWN : size;
    }

    private CostRange joined(Operand list) {
        CostRange count = list.sizeOrUnknown();
        CostRange text =
                list.type().parameters().isEmpty()
                        ? CostRange.ZERO
                        : count.times(elementSize(list));
        if (arguments.isEmpty()) {
            return text;
        }
        var separators =
                new CostRange(
                        count.min() == 0 ? 0 : count.min() - 1,
                        count.max() == 0 ? 0 : count.max() - 1);
        return text.plus(size(0).times(separators));
    }

    /** Returns the size range of the result, or null if it is unknown. */
    @Nullable CostRange resultSize() {
        if (target != null) {
            CostRange size = target.sizeOrUnknown();
            return switch (function) {
                case "lowerAscii", "upperAscii", "substring", "trim" -> size;
                case "replace" -> replaced(size);
                case "split" -> new CostRange(0, splitLimit(size.max()));
                case "join" -> joined(target);
                case "find", "findAll" -> new CostRange(0, size.max());
                case "slice" -> slice(target);
                case "reverse", "flatten" -> size;
                case "distinct", "sort" -> pairs(target);
                case "@sortBy" -> pairs(arguments.getFirst());
                default -> null;
            };
        }
        // Where plain arithmetic is used, an unbounded size wraps around, as upstream.
        return switch (overload) {
            case "add_string", "add_bytes", "add_list" -> size(0).plus(size(1));
            case "conditional" -> size(1).union(size(2));
            case "string_to_bytes" -> new CostRange(size(0).min(), size(0).max() * 4);
            case "bytes_to_string" -> new CostRange(size(0).min() / 4, size(0).max());
            default ->
                    switch (function) {
                        case "strings.quote" ->
                                new CostRange(size(0).min() + 2, size(0).max() * 2 + 2);
                        case "url", "jsonpatch.escapeKey" -> size(0);
                        case "lists.range" -> CostRange.of(literal(0, UNBOUNDED));
                        default -> null;
                    };
        };
    }

    private long splitLimit(long characters) {
        return arguments.size() > 1 && isInteger(arguments.get(1).expression())
                ? arguments.get(1).expression().constant().int64Value()
                : characters;
    }

    private CostRange replaced(CostRange text) {
        CostRange old = size(0);
        CostRange with = size(1);
        return new CostRange(
                shortest(text.min(), old.max(), with.min()),
                longest(text.max(), old.min(), with.max()));
    }

    private static long longest(long text, long old, long with) {
        if (old == 0) {
            return CostRange.add(CostRange.multiply(CostRange.add(text, 1), with), text);
        }
        return Long.compareUnsigned(with, old) <= 0
                ? text
                : CostRange.multiply(times(text, old), with);
    }

    private static long shortest(long text, long old, long with) {
        if (old == 0) {
            return CostRange.add(CostRange.multiply(CostRange.add(text, 1), with), text);
        }
        return Long.compareUnsigned(old, with) <= 0
                ? text
                : CostRange.multiply(times(text, old), with);
    }

    private static long times(long text, long part) {
        long whole = Long.divideUnsigned(text, part);
        return Long.remainderUnsigned(text, part) == 0 ? whole : whole + 1;
    }
}
