package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.EmbeddedResourceValidation;
import dev.kaptan.api.model.custom.value.ListUniquenessValidation;
import dev.kaptan.api.model.custom.value.ObjectMetaSchema;
import dev.kaptan.api.model.custom.value.SchemaFieldErrors;
import dev.kaptan.api.model.custom.value.SchemaValueValidator;
import dev.kaptan.api.model.custom.value.StructuralDefaulting;
import dev.kaptan.api.model.custom.value.StructuralPruning;
import dev.kaptan.api.model.custom.value.StructuralSchema;
import dev.kaptan.api.model.rule.CelRuleValidator;
import dev.kaptan.api.model.rule.CelRuleValidator.ValidationResult;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;
import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Set;

/**
 * The schema of one version of a custom kind, made ready for its objects. Immutable and
 * thread-safe.
 */
public final class CustomResourceSchema {

    /** Faults after which upstream evaluates no rules, because they could not rely on the types. */
    private static final Set<String> BLOCKING =
            Set.of(
                    "FieldValueNotSupported",
                    "FieldValueRequired",
                    "FieldValueTooLong",
                    "FieldValueTooMany",
                    "FieldValueTypeInvalid");

    private static final Cause NOT_CHECKED =
            new Cause(
                    "FieldValueInvalid",
                    "Invalid value: null: some validation rules were not checked because the object"
                            + " was invalid; correct the existing errors to complete validation",
                    SchemaFieldErrors.NO_FIELD);

    private final Schema schema;
    private final StructuralSchema root;
    private final StructuralSchema resource;
    private final @Nullable CelRuleValidator rules;

    private CustomResourceSchema(Schema schema, StructuralSchema root, @Nullable CelRuleValidator rules) {
        this.schema = schema;
        this.root = root;
        this.resource = root.asResource();
        this.rules = rules;
    }

    /**
     * @param openApi the {@code openAPIV3Schema} of a version whose definition was accepted
     * @param rules understands {@code x-kubernetes-validations}
     */
    public static CustomResourceSchema of(ObjectNode openApi, ValidationRuleCompiler rules) {
        boolean ruled = !openApi.findValues("x-kubernetes-validations").isEmpty();
        return new CustomResourceSchema(
                ObjectMetaSchema.resource(openApi),
                StructuralSchema.of(openApi),
                ruled ? rules.checker(openApi) : null);
    }

    /** The schema with {@code apiVersion}, {@code kind} and {@code metadata}. */
    public Schema schema() {
        return schema;
    }

    /**
     * Removes what the schema does not know, and nulls that are neither allowed nor replaced by a
     * default, from {@code object} itself. For what clients send, but not for the outcome of
     * server-side apply, which may not have such nulls.
     *
     * @return the paths of unknown fields, such as {@code spec.ports[0].foo}, in alphabetical order
     */
    public List<String> prune(ObjectNode object) {
        return StructuralPruning.clean(resource, object);
    }

    /**
     * Sets defaults in {@code object} itself.
     *
     * @return whether anything changed
     */
    public boolean applyDefaults(ObjectNode object) {
        return StructuralDefaulting.apply(root, object);
    }

    /** What is wrong with a new object, beside its metadata. */
    public List<Cause> validateCreate(ObjectNode object) {
        return check(object, null).causes();
    }

    /**
     * What is wrong with a changed object, beside its metadata. Values that were wrong before and
     * did not change are let through (KEP-4008), so that this serves writes of the status as well.
     */
    public List<Cause> validateUpdate(ObjectNode object, ObjectNode old) {
        return check(object, old).causes();
    }

    /**
     * As {@link #validateCreate} and {@link #validateUpdate}, with warnings of rules that unchanged
     * values break.
     *
     * @param old null for a new object
     */
    public ValidationResult check(ObjectNode object, @Nullable ObjectNode old) {
        var faults = new SchemaFieldErrors();
        faults.addAll(SchemaValueValidator.check(root, object, old, ""));
        faults.addAll(EmbeddedResourceValidation.check(root, object, ""));
        if (old == null || ListUniquenessValidation.check(root, old, "").isEmpty()) {
            faults.addAll(ListUniquenessValidation.check(root, object, ""));
        }
        if (rules == null) {
            return new ValidationResult(faults.causes(), List.of());
        }
        if (faults.causes().stream().anyMatch(cause -> BLOCKING.contains(cause.reason()))) {
            faults.addAll(List.of(NOT_CHECKED));
            return new ValidationResult(faults.causes(), List.of());
        }
        ValidationResult verdict = rules.check(object, old);
        faults.addAll(verdict.causes());
        return new ValidationResult(faults.causes(), verdict.warnings());
    }
}
