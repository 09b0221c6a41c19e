package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.EmbeddedResourceValidation;
import dev.kaptan.api.model.custom.value.ListUniquenessValidation;
import dev.kaptan.api.model.custom.value.ObjectMetaSchema;
import dev.kaptan.api.model.custom.value.SchemaValueValidator;
import dev.kaptan.api.model.custom.value.StructuralDefaulting;
import dev.kaptan.api.model.custom.value.StructuralPruning;
import dev.kaptan.api.model.custom.value.StructuralSchema;
import dev.kaptan.api.model.rule.CelRuleValidator;
import dev.kaptan.api.model.rule.CelRuleValidator.ValidationResult;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;
import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Set;

/**
 * The compiled schema of one CRD version, which prunes, defaults and validates custom resources.
 * Immutable and thread-safe.
 */
public final class CustomResourceSchema {

    /**
     * Error types after which upstream skips CEL rules, because the rules could not rely on the
     * value types.
     */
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
                    Field.NO_FIELD);

    private final Schema schema;
    private final StructuralSchema root;
    private final StructuralSchema resource;
    private final @Nullable CelRuleValidator rules;

    private CustomResourceSchema(
            Schema schema, StructuralSchema root, @Nullable CelRuleValidator rules) {
        this.schema = schema;
        this.root = root;
        this.resource = root.asResource();
        this.rules = rules;
    }

    /**
     * Compiles the schema of a CRD version.
     *
     * @param openApi the version's {@code openAPIV3Schema}, which must be valid
     * @param rules compiles {@code x-kubernetes-validations}
     */
    public static CustomResourceSchema of(ObjectNode openApi, ValidationRuleCompiler rules) {
        boolean ruled = !openApi.findValues("x-kubernetes-validations").isEmpty();
        return new CustomResourceSchema(
                ObjectMetaSchema.resource(openApi),
                StructuralSchema.of(openApi),
                ruled ? rules.compile(openApi) : null);
    }

    /** Returns the schema including {@code apiVersion}, {@code kind} and {@code metadata}. */
    public Schema schema() {
        return schema;
    }

    /**
     * Prunes {@code object} in place. Removes unknown fields, and nulls in fields that are not
     * nullable and have no default. Do not use it on the result of server-side apply, where such
     * nulls must fail validation.
     *
     * @return the paths of unknown fields, such as {@code spec.ports[0].foo}, in alphabetical order
     */
    public List<String> prune(ObjectNode object) {
        return StructuralPruning.prune(resource, object);
    }

    /**
     * Applies defaults to {@code object} in place.
     *
     * @return whether anything changed
     */
    public boolean applyDefaults(ObjectNode object) {
        return StructuralDefaulting.apply(root, object);
    }

    /** Like {@link #prune}, but keeps nulls. */
    public void pruneUnknown(ObjectNode object) {
        StructuralPruning.pruneUnknown(resource, object);
    }

    /**
     * Prunes and defaults a stored object in place.
     *
     * @return whether anything changed
     */
    public boolean coerce(ObjectNode stored) {
        boolean pruned = !StructuralPruning.pruneUnknown(resource, stored).isEmpty();
        boolean hadNulls = StructuralPruning.dropNulls(resource, stored);
        return applyDefaults(stored) || pruned || hadNulls;
    }

    /**
     * Validates an object, except for its metadata. An update may keep invalid values (ratcheting,
     * KEP-4008); the CEL rules that they violate become warnings.
     *
     * @param old null for a new object
     */
    public ValidationResult check(ObjectNode object, @Nullable ObjectNode old) {
        Field field = Field.of(object);
        field.addAll(SchemaValueValidator.validate(root, object, old, ""));
        EmbeddedResourceValidation.validate(root, field);
        return checkListsAndRules(field, old);
    }

    /** Like {@link #check}, for a write to the status subresource. */
    public ValidationResult checkStatus(ObjectNode object, ObjectNode old) {
        Field field = Field.of(object);
        StructuralSchema status = root.properties().get("status");
        if (status != null && object.has("status")) {
            field.addAll(
                    SchemaValueValidator.validate(
                            status, object.get("status"), old.get("status"), "status"));
        }
        return checkListsAndRules(field, old);
    }

    private ValidationResult checkListsAndRules(Field field, @Nullable ObjectNode old) {
        ObjectNode object = field.object();
        if (old == null || !ListUniquenessValidation.hasErrors(root, old)) {
            ListUniquenessValidation.validate(root, field);
        }
        if (rules == null) {
            return new ValidationResult(field.causes(), List.of());
        }
        if (field.causes().stream().anyMatch(cause -> BLOCKING.contains(cause.reason()))) {
            field.addAll(List.of(NOT_CHECKED));
            return new ValidationResult(field.causes(), List.of());
        }
        ValidationResult validationResult = rules.check(object, old);
        field.addAll(validationResult.causes());
        return new ValidationResult(field.causes(), validationResult.warnings());
    }
}
