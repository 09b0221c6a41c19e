package dev.kaptan.api.model.kind;

import dev.kaptan.api.model.custom.CustomResourceSchema;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.rule.CelRuleValidator.ValidationResult;
import dev.kaptan.api.model.schema.SchemaDefaulting;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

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

    /** The kinds whose {@code generateName} upstream validates only on create. */
    private static final Set<String> KINDS_WITH_ANY_LATER_PREFIX =
            Set.of(
                    "CSIDriver",
                    "CertificateSigningRequest",
                    "CronJob",
                    "CustomResourceDefinition",
                    "DaemonSet",
                    "Deployment",
                    "DeviceTaintRule",
                    "Event",
                    "HorizontalPodAutoscaler",
                    "Job",
                    "Lease",
                    "NetworkPolicy",
                    "PodCertificateRequest",
                    "PodDisruptionBudget",
                    "PodTemplate",
                    "PriorityClass",
                    "ReplicaSet",
                    "ResourceQuota",
                    "ResourceSlice",
                    "Service",
                    "ServiceCIDR",
                    "StatefulSet");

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
    public static List<Cause> validateCreate(Kind kind, ObjectNode json) {
        Field object = Field.of(json);
        ObjectMetaValidation.validateCreate(
                object, kind.namespaced(), kind.strategy()::validateName);
        checkFinalizers(kind, object);
        List<Cause> own = createErrors(kind, json);
        checkSchema(kind, object, null, own, warnings -> {});
        object.addAll(own);
        checkRequired(kind, object, null);
        return object.causes();
    }

    private static List<Cause> createErrors(Kind kind, ObjectNode json) {
        Field object = Field.of(json);
        kind.strategy().validateCreate(object);
        return object.causes();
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
            Kind kind, ObjectNode json, ObjectNode old, Consumer<List<String>> warn) {
        Field object = Field.of(json);
        ObjectMetaValidation.validateUpdate(object, Field.of(old));
        Field prefix = object.get("metadata", "generateName");
        if (!prefix.is(Json.text(old, "metadata", "generateName"))
                && kind.strategy().customSchema() == null
                && !KINDS_WITH_ANY_LATER_PREFIX.contains(kind.kind())) {
            ObjectMetaValidation.validateGenerateName(prefix, kind.strategy()::validateName);
        }
        checkFinalizers(kind, object);
        List<Cause> own = newErrors(kind, json, old);
        checkSchema(kind, object, old, own, warn);
        object.addAll(own);
        checkRequired(kind, object, old);
        return object.causes();
    }

    /**
     * Omits the errors that the stored object also has, so that an object that predates a
     * validation rule can still be updated and deleted.
     */
    private static List<Cause> newErrors(Kind kind, ObjectNode json, ObjectNode old) {
        Field object = Field.of(json);
        kind.strategy().validateUpdate(object, Field.of(old));
        return !object.hasErrors() || kind.strategy().customSchema() != null
                ? object.causes()
                : without(object.causes(), createErrors(kind, old));
    }

    /**
     * Validates a status update, without the errors that the stored status also has. Reports the
     * CEL rules that unchanged values violate to {@code warn}.
     */
    public static List<Cause> validateStatusUpdate(
            Kind kind, ObjectNode json, ObjectNode old, Consumer<List<String>> warn) {
        Field object = Field.of(json);
        ObjectMetaValidation.validateUpdate(object, Field.of(old));
        if (!kind.kind().equals("CronJob")) { // Upstream has no rules for its status updates.
            checkFinalizers(kind, object);
        }
        CustomResourceSchema rules = kind.strategy().customSchema();
        if (rules != null) {
            report(rules.checkStatus(json, old), object, warn);
        }
        List<Cause> own = statusErrors(kind, json, old);
        object.addAll(
                own.isEmpty() || rules != null ? own : without(own, statusErrors(kind, old, old)));
        return object.causes();
    }

    private static List<Cause> statusErrors(Kind kind, ObjectNode json, ObjectNode old) {
        Field object = Field.of(json);
        kind.strategy().validateStatusUpdate(object, Field.of(old));
        return object.causes();
    }

    private static void checkFinalizers(Kind kind, Field object) {
        if (kind.strategy().requiresQualifiedFinalizers()
                && !GROUPS_WITH_ANY_FINALIZERS.contains(kind.group())) {
            ObjectMetaValidation.requireQualifiedFinalizers(object);
        }
    }

    private static void checkRequired(Kind kind, Field object, @Nullable ObjectNode old) {
        if (kind.strategy().customSchema() == null) {
            RequiredFieldValidation.validate(kind.schema(), object, old);
        }
    }

    private static List<Cause> enumErrors(Kind kind, ObjectNode json) {
        Field object = Field.of(json);
        EnumValidation.validate(object, kind.schema());
        return object.causes();
    }

    /** Returns the causes that are not in {@code known}. */
    public static List<Cause> without(List<Cause> causes, List<Cause> known) {
        var old = new HashSet<>(known);
        return causes.stream().filter(cause -> !old.contains(cause)).toList();
    }

    private static void report(ValidationResult result, Field object, Consumer<List<String>> warn) {
        object.addAll(result.causes());
        warn.accept(result.warnings());
    }

    /**
     * @param own the strategy's errors; each replaces the schema's error with the same message,
     *     whose path may not be upstream's, or with the same path and supported values
     */
    private static void checkSchema(
            Kind kind,
            Field object,
            @Nullable ObjectNode old,
            List<Cause> own,
            Consumer<List<String>> warn) {
        CustomResourceSchema rules = kind.strategy().customSchema();
        if (rules == null) {

            List<Cause> unknown =
                    enumErrors(kind, object.object()).stream()
                            .filter(cause ->
                                    own.stream().noneMatch(other -> replaces(other, cause)))
                            .toList();
            object.addAll(
                    old == null || unknown.isEmpty()
                            ? unknown
                            : without(unknown, enumErrors(kind, old)));
        } else {
            report(rules.check(object.object(), old), object, warn);
        }
    }

    private static boolean replaces(Cause own, Cause other) {
        String supported =
                other.message().substring(other.message().lastIndexOf("supported values: "));
        return own.message().equals(other.message())
                || own.field().equals(other.field()) && own.message().contains(supported);
    }

    /** Validates an update through a subresource that has its own strategy. */
    public static List<Cause> validateSubresource(
            Kind kind, SubresourceStrategy strategy, ObjectNode json, ObjectNode old) {
        Field object = Field.of(json);
        ObjectMetaValidation.validateUpdate(object, Field.of(old));
        checkFinalizers(kind, object);
        object.addAll(without(enumErrors(kind, json), enumErrors(kind, old)));
        strategy.validate(object, Field.of(old));
        return object.causes();
    }
}
