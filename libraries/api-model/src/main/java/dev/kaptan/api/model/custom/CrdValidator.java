package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Locale;

/** Defaults and validates CustomResourceDefinitions. */
public final class CrdValidator {

    private final CrdSchemaValidator schemas;

    /**
     * Creates a validator that compiles {@code x-kubernetes-validations} with the given compiler.
     */
    public CrdValidator(ValidationRuleCompiler rules) {
        this.schemas = new CrdSchemaValidator(rules);
    }

    /** Defaults the names, the conversion strategy and the webhook port of a CRD in place. */
    public void applyDefaults(ObjectNode crd) {
        ObjectNode spec = Json.ensureObject(crd, "spec");
        ObjectNode names = Json.ensureObject(spec, "names");
        String kind = names.path("kind").asString("");
        if (names.path("singular").asString("").isEmpty() && !kind.isEmpty()) {
            names.put("singular", kind.toLowerCase(Locale.ROOT));
        }
        if (names.path("listKind").asString("").isEmpty() && !kind.isEmpty()) {
            names.put("listKind", kind + "List");
        }
        if (!spec.path("conversion").isObject()) {
            spec.putObject("conversion").put("strategy", "None");
        }
        ObjectNode service =
                Json.objectAt(spec, "conversion", "webhook", "clientConfig", "service");
        if (service != null && !service.path("port").isNumber()) {
            service.put("port", 443);
        }
    }

    /**
     * Adds the storage version to the CRD's {@code status.storedVersions} in place. Called for
     * every create and update.
     */
    public void recordStorageVersion(ObjectNode crd) {
        for (ObjectNode version : Json.objectsAt(crd, "spec", "versions")) {
            if (version.path("storage").asBoolean(false)) {
                ObjectNode status = Json.ensureObject(crd, "status");
                ArrayNode stored =
                        status.get("storedVersions") instanceof ArrayNode known
                                ? known
                                : status.putArray("storedVersions");
                if (stored.valueStream().noneMatch(version.path("name")::equals)) {
                    stored.add(version.path("name").asString(""));
                }
                return;
            }
        }
    }

    /** Validates a new, defaulted CRD, except for its metadata. */
    public List<Cause> validateCreate(ObjectNode crd) {
        return validate(crd, null);
    }

    /**
     * Validates an updated CRD. An unchanged schema is accepted even if it would now be rejected.
     */
    public List<Cause> validateUpdate(ObjectNode crd, ObjectNode old) {
        return validate(crd, old);
    }

    /** Validates a status update of a CRD. */
    public List<Cause> validateStatusUpdate(ObjectNode crd) {
        var fieldErrors = new FieldErrors();
        CrdNamesValidation.validate(Json.at(crd, "status", "acceptedNames"), "status", fieldErrors);
        return fieldErrors.causes();
    }

    /**
     * Returns a warning for each unrecognized schema {@code format} that the old CRD did not have.
     */
    public List<String> warnings(ObjectNode crd, @Nullable ObjectNode old) {
        List<String> known = old == null ? List.of() : UnknownSchemaFormats.of(old);
        return UnknownSchemaFormats.of(crd).stream()
                .filter(format -> !known.contains(format))
                .map(format -> "unrecognized format \"" + format + "\"")
                .toList();
    }

    private List<Cause> validate(ObjectNode crd, @Nullable ObjectNode old) {
        var fieldErrors = new FieldErrors();
        var spec = new CrdSpec(crd.path("spec"));
        validateName(crd, fieldErrors);
        CrdGroupAndScopeValidation.validate(spec, fieldErrors);
        CrdVersionValidation.validate(spec, fieldErrors);
        schemas.validate(spec, old == null ? null : new CrdSpec(old.path("spec")), fieldErrors);
        CrdNamesValidation.validateRequired(spec.json().path("names"), fieldErrors);
        CrdNamesValidation.validate(spec.json().path("names"), "spec", fieldErrors);
        CrdConversionValidation.validate(spec.json().path("conversion"), fieldErrors);
        if (old != null) {
            validateImmutableFields(crd, old, fieldErrors);
        }
        CrdNamesValidation.validate(Json.at(crd, "status", "acceptedNames"), "status", fieldErrors);
        StoredVersionsValidation.validate(crd, fieldErrors);
        ApiApprovalValidation.validate(crd, old, fieldErrors);
        return fieldErrors.causes();
    }

    private static void validateName(ObjectNode crd, FieldErrors fieldErrors) {
        String name = Json.text(crd, "metadata", "name");
        String plural = Json.text(crd, "spec", "names", "plural");
        if (!name.equals(plural + "." + Json.text(crd, "spec", "group"))) {
            fieldErrors.invalid(
                    "metadata.name", name, "must be spec.names.plural+\".\"+spec.group");
        }
    }

    /**
     * Rejects changes to the fields that determine the names and storage paths of custom resources.
     */
    private static void validateImmutableFields(
            ObjectNode crd, ObjectNode old, FieldErrors fieldErrors) {
        boolean established =
                Json.objectsAt(old, "status", "conditions").stream()
                        .anyMatch(each ->
                                each.path("type").asString("").equals("Established")
                                        && each.path("status").asString("").equals("True"));
        if (established) {
            requireUnchanged(crd, old, fieldErrors, "spec", "scope");
            requireUnchanged(crd, old, fieldErrors, "spec", "names", "kind");
        }
        requireUnchanged(crd, old, fieldErrors, "spec", "group");
        requireUnchanged(crd, old, fieldErrors, "spec", "names", "plural");
    }

    private static void requireUnchanged(
            ObjectNode one, ObjectNode other, FieldErrors fieldErrors, String... path) {
        JsonNode value = Json.at(one, path);
        if (!SemanticEquality.isEqual(value, Json.at(other, path))) {
            fieldErrors.invalid(String.join(".", path), value.asString(""), "field is immutable");
        }
    }
}
