package dev.kaptan.api.model.kind;

import dev.kaptan.api.model.custom.CustomResourceSchema;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.rule.CelRuleValidator.ValidationResult;
import dev.kaptan.api.model.schema.EnumValidation;
import dev.kaptan.api.model.schema.SchemaDefaulting;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs the defaulting and validation steps of a write for any kind: metadata, then schema, then
 * strategy.
 */
public final class ObjectValidation {
    private static final Set<String> GROUPS_WITH_ANY_FINALIZERS =
            Set.of(
                    "admissionregistration.k8s.io",
                    "apiregistration.k8s.io",
                    "coordination.k8s.io",
                    "node.k8s.io",
                    "policy");

    private ObjectValidation() {}

    /** Applies all defaults. Modifies {@code object}. */
    public static void applyDefaults(Kind kind, ObjectNode object) {
        CustomResourceSchema rules = kind.strategy().customSchema();
        if (rules == null) {
            SchemaDefaulting.apply(object, kind.schema());
        } else {
            rules.applyDefaults(object);
        }
        kind.strategy().applyDefaults(object);
    }

    /** Validates a new object whose defaults, name and namespace are already set. */
    public static List<Cause> validateCreate(Kind kind, ObjectNode object) {
        var errors = new FieldErrors();
        ObjectMetaValidation.validateCreate(
                object, kind.namespaced(), kind.strategy()::validateName, errors);
        checkFinalizers(kind, object, errors);
        List<Cause> own = kind.strategy().validateCreate(object);
        checkSchema(kind, object, null, own, errors, warnings -> {});
        errors.addAll(own);
        checkRequired(kind, object, null, errors);
        return errors.causes();
    }

    /** Validates an updated object and discards the warnings. */
    public static List<Cause> validateUpdate(Kind kind, ObjectNode object, ObjectNode old) {
        return validateUpdate(kind, object, old, warnings -> {});
    }

    /**
     * Validates an updated object. Reports the CEL rules that unchanged values violate to {@code
     * warn}.
     */
    public static List<Cause> validateUpdate(
            Kind kind, ObjectNode object, ObjectNode old, Consumer<List<String>> warn) {
        var errors = new FieldErrors();
        ObjectMetaValidation.validateUpdate(object, old, errors);
        if (!Json.text(object, "metadata", "generateName")
                .equals(Json.text(old, "metadata", "generateName"))) {
            ObjectMetaValidation.validateGenerateName(
                    object.path("metadata"), kind.strategy()::validateName, errors);
        }
        checkFinalizers(kind, object, errors);
        List<Cause> own = newErrors(kind, kind.strategy().validateUpdate(object, old), old);
        checkSchema(kind, object, old, own, errors, warn);
        errors.addAll(own);
        checkRequired(kind, object, old, errors);
        return errors.causes();
    }

    /**
     * Omits the errors that the stored object also has, so that an object that predates a
     * validation rule can still be updated and deleted.
     */
    private static List<Cause> newErrors(Kind kind, List<Cause> causes, ObjectNode old) {
        if (causes.isEmpty() || kind.strategy().customSchema() != null) {
            return causes;
        }
        return without(causes, kind.strategy().validateCreate(old));
    }

    /**
     * Validates a status update. Reports the CEL rules that unchanged values violate to {@code
     * warn}.
     */
    public static List<Cause> validateStatusUpdate(
            Kind kind, ObjectNode object, ObjectNode old, Consumer<List<String>> warn) {
        var errors = new FieldErrors();
        ObjectMetaValidation.validateUpdate(object, old, errors);
        checkFinalizers(kind, object, errors);
        CustomResourceSchema rules = kind.strategy().customSchema();
        if (rules != null) {
            report(rules.checkStatus(object, old), errors, warn);
        }
        errors.addAll(kind.strategy().validateStatusUpdate(object, old));
        return errors.causes();
    }

    private static void checkFinalizers(Kind kind, ObjectNode object, FieldErrors errors) {
        if (kind.strategy().requiresQualifiedFinalizers()
                && !GROUPS_WITH_ANY_FINALIZERS.contains(kind.group())) {
            ObjectMetaValidation.requireQualifiedFinalizers(object, errors);
        }
    }

    private static void checkRequired(
            Kind kind, ObjectNode object, @Nullable ObjectNode old, FieldErrors errors) {
        if (kind.strategy().customSchema() == null) {
            RequiredFieldValidation.validate(kind.schema(), object, old, errors);
        }
    }

    private static List<Cause> enumErrors(Kind kind, ObjectNode object) {
        var errors = new FieldErrors();
        EnumValidation.validate(object, kind.schema(), errors);
        return errors.causes();
    }

    /** Returns the causes that are not in {@code known}. */
    public static List<Cause> without(List<Cause> causes, List<Cause> known) {
        var old = new HashSet<>(known);
        return causes.stream().filter(cause -> !old.contains(cause)).toList();
    }

    private static void report(
            ValidationResult result, FieldErrors errors, Consumer<List<String>> warn) {
        errors.addAll(result.causes());
        warn.accept(result.warnings());
    }

    /**
     * @param own the strategy's errors; each replaces the schema's error with the same message,
     *     whose path may not be upstream's
     */
    private static void checkSchema(
            Kind kind,
            ObjectNode object,
            @Nullable ObjectNode old,
            List<Cause> own,
            FieldErrors errors,
            Consumer<List<String>> warn) {
        CustomResourceSchema rules = kind.strategy().customSchema();
        if (rules == null) {
            Set<String> reported = own.stream().map(Cause::message).collect(Collectors.toSet());
            List<Cause> unknown =
                    enumErrors(kind, object).stream()
                            .filter(cause -> !reported.contains(cause.message()))
                            .toList();
            errors.addAll(
                    old == null || unknown.isEmpty()
                            ? unknown
                            : without(unknown, enumErrors(kind, old)));
        } else {
            report(rules.check(object, old), errors, warn);
        }
    }

    /** Validates an update through a subresource that has its own strategy. */
    public static List<Cause> validateSubresource(
            Kind kind, SubresourceStrategy strategy, ObjectNode object, ObjectNode old) {
        var errors = new FieldErrors();
        ObjectMetaValidation.validateUpdate(object, old, errors);
        checkFinalizers(kind, object, errors);
        errors.addAll(without(enumErrors(kind, object), enumErrors(kind, old)));
        errors.addAll(strategy.validate(object, old));
        return errors.causes();
    }
}
