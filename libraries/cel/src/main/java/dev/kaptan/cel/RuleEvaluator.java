package dev.kaptan.cel;

import dev.kaptan.api.model.custom.value.CorrelatedValue;
import dev.kaptan.cel.program.CelProgram;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.CostExceededException;
import dev.kaptan.cel.value.OptionalValue;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.Map;
import java.util.function.Function;

/** Evaluates a schema's rules against one object, within a shared cost budget. */
final class RuleEvaluator {

    private static final long PER_CALL_LIMIT = 1_000_000;
    private static final long PER_OBJECT_BUDGET = 10_000_000;
    private static final int MAX_MESSAGE_LENGTH = 5 * 1024;
    private static final String OUT_OF_BUDGET =
            "failed due to running out of cost budget, no further validation rules will be run";

    /** Aborts the evaluation when the budget is exhausted. The error is already recorded. */
    private static final class BudgetExhaustedException extends RuntimeException {
        BudgetExhaustedException() {
            super("stopped", null, false, false);
        }
    }

    /**
     * How a value relates to the old object.
     *
     * @param own the value's pair, or null if it has no counterpart
     * @param nearest its own pair, or else that of the nearest enclosing value that has one
     */
    private record Correlation(@Nullable CorrelatedValue own, @Nullable CorrelatedValue nearest) {
        Correlation child(Function<CorrelatedValue, @Nullable CorrelatedValue> step) {
            CorrelatedValue child = own == null ? null : step.apply(own);
            return new Correlation(child, child == null ? nearest : child);
        }

        boolean isUnchanged() {
            return nearest != null && nearest.isUnchanged();
        }
    }

    private final RuleViolationCollector errors;
    private long remainingBudget = PER_OBJECT_BUDGET;

    private RuleEvaluator(RuleViolationCollector errors) {
        this.errors = errors;
    }

    static void run(
            RuleTree rules,
            JsonNode object,
            @Nullable CorrelatedValue pair,
            RuleViolationCollector errors) {
        var run = new RuleEvaluator(errors);
        try {
            run.visit(rules, "", new Correlation(pair, pair), object);
        } catch (BudgetExhaustedException exhaustedException) {
            // Skip the remaining rules. The budget error is already recorded.
        }
    }

    private void visit(RuleTree tree, String path, Correlation correlation, JsonNode value) {
        if (value.isNull()) {
            return;
        }
        if (!isUnchangedConstant(tree, correlation, value) && !tree.rules().isEmpty()) {
            applyAll(tree, path, correlation, value);
        }
        tree.allOf().forEach(more -> visit(more, path, correlation, value));
        RuleTree elements = tree.elements();
        if (value.isArray() && elements != null) {
            visitList(elements, path, correlation, value);
        } else if (value.isObject()) {
            visitObject(tree, path, correlation, value);
        }
    }

    /** Spares the compiler for the GatewayClass, which every cluster writes as it starts. */
    private static boolean isUnchangedConstant(
            RuleTree tree, Correlation correlation, JsonNode value) {
        return value.isString()
                && tree.isOnlyImmutable()
                && (correlation.own() == null || value.equals(correlation.own().old()));
    }

    private void visitObject(RuleTree tree, String path, Correlation correlation, JsonNode value) {

        RuleTree elements = tree.elements();
        for (var property : value.properties()) {
            String name = property.getKey();
            RuleTree branch = elements != null ? elements : tree.properties().get(name);
            if (branch != null) {
                String step =
                        elements != null ? "[" + name + "]" : path.isEmpty() ? name : "." + name;
                visit(
                        branch,
                        path + step,
                        correlation.child(pair -> pair.field(name)),
                        property.getValue());
            }
        }
    }

    private void visitList(RuleTree elements, String path, Correlation correlation, JsonNode list) {
        for (int i = 0; i < list.size(); i++) {
            int index = i;
            visit(
                    elements,
                    path + "[" + index + "]",
                    correlation.child(pair -> pair.element(index)),
                    list.get(index));
        }
    }

    private void applyAll(RuleTree tree, String path, Correlation correlation, JsonNode value) {
        String type = tree.schema().path("type").asString("");
        if (remainingBudget <= 0) {
            stop(path, type, "validation " + OUT_OF_BUDGET);
        }
        JsonNode old = correlation.own() == null ? null : correlation.own().old();
        Object self;
        Object oldSelf;
        try {
            self = tree.type().valueOf(value);
            oldSelf = old == null || old.isNull() ? null : tree.type().valueOf(old);
        } catch (CelException e) {
            errors.addEvaluationError(path, type, String.valueOf(e.getMessage()));
            return;
        }
        for (CompiledRule rule : tree.rules()) {
            if (rule.error() != null) {
                errors.addEvaluationError(path, type, "rule compile error: " + rule.error());
            } else if (oldSelf != null
                    || !rule.usesOldSelf()
                    || rule.declaration().isOldSelfOptional()) {

                apply(tree, rule, path, value, variables(rule, self, oldSelf), correlation);
            }
        }
    }

    private static Map<String, Object> variables(
            CompiledRule rule, Object self, @Nullable Object oldSelf) {
        if (rule.declaration().isOldSelfOptional()) {
            return Map.of(
                    CompiledRule.SELF, self, CompiledRule.OLD_SELF, new OptionalValue(oldSelf));
        }
        return oldSelf == null
                ? Map.of(CompiledRule.SELF, self)
                : Map.of(CompiledRule.SELF, self, CompiledRule.OLD_SELF, oldSelf);
    }

    private void apply(
            RuleTree tree,
            CompiledRule rule,
            String path,
            JsonNode value,
            Map<String, Object> variables,
            Correlation correlation) {
        String type = tree.schema().path("type").asString("");
        String label = rule.declaration().label();
        try {
            if (Boolean.TRUE.equals(evaluate(rule.program(), variables, path, type))) {
                return;
            }
        } catch (CostExceededException e) {
            stop(
                    path,
                    type,
                    "'"
                            + e.getMessage()
                            + "': no further validation rules will be run due to call cost exceeds"
                            + " limit for rule: "
                            + label);
        } catch (CelException e) {
            String message = String.valueOf(e.getMessage());
            errors.addEvaluationError(
                    path,
                    type,
                    message.startsWith("no such overload")
                            ? "'"
                                    + message
                                    + "': call arguments did not match a supported operator,"
                                    + " function or macro signature for rule: "
                                    + label
                            : message + " evaluating rule: " + label);
            return;
        }
        String field = RuleFieldPath.resolve(rule.declaration().fieldPath(), tree.schema());
        String place =
                field == null || field.isEmpty()
                        ? path
                        : path.isEmpty() ? field : path + "." + field;
        boolean ratcheted = !rule.usesOldSelf() && correlation.isUnchanged();
        errors.addViolation(
                place,
                type,
                value,
                rule.declaration(),
                message(rule, variables, path, type),
                ratcheted);
    }

    private @Nullable Object evaluate(
            @Nullable CelProgram program, Map<String, Object> variables, String path, String type) {
        if (program == null) {
            return null;
        }
        var budget = new CostBudget(Math.min(PER_CALL_LIMIT, remainingBudget));
        try {
            return program.evaluate(variables, budget);
        } catch (CostExceededException e) {
            if (remainingBudget < PER_CALL_LIMIT) {
                stop(path, type, "validation " + OUT_OF_BUDGET);
            }
            throw e;
        } finally {
            remainingBudget -= budget.cost();
        }
    }

    /**
     * Returns the result of {@code messageExpression} if it is a non-empty single line, or else the
     * rule's static message.
     */
    private String message(
            CompiledRule rule, Map<String, Object> variables, String path, String type) {
        String plain = rule.declaration().messageOrDefault();
        try {
            Object message = evaluate(rule.message(), variables, path, type);
            String text = message instanceof String output ? output.strip() : "";
            boolean good =
                    !text.isEmpty() && text.length() <= MAX_MESSAGE_LENGTH && !text.contains("\n");
            return good ? text : plain;
        } catch (CelException failed) {
            return plain;
        } catch (CostExceededException expensive) {
            errors.addEvaluationError(
                    path,
                    type,
                    "no further validation rules will be run due to call cost exceeds limit for"
                            + " messageExpression: \""
                            + rule.declaration().messageExpression()
                            + "\"");
            throw new BudgetExhaustedException();
        }
    }

    private void stop(String path, String type, String detail) {
        errors.addEvaluationError(path, type, detail);
        throw new BudgetExhaustedException();
    }
}
