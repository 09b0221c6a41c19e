package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.SchemaFieldErrors;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Locale;

/** Which CustomResourceDefinitions are accepted, and what they say where nothing is said. */
public final class CrdValidator {

    private final CrdSchemaValidator schemas;

    /**
     * @param rules understands {@code x-kubernetes-validations}
     */
    public CrdValidator(ValidationRuleCompiler rules) {
        this.schemas = new CrdSchemaValidator(rules);
    }

    /** Sets names, conversion and the port of a webhook in {@code definition} itself. */
    public void applyDefaults(ObjectNode definition) {
        ObjectNode spec = Json.ensureObject(definition, "spec");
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
     * Adds the storage version to {@code status.storedVersions} of {@code definition} itself.
     * Belongs to the preparation of each create and update, which leave the status alone otherwise.
     */
    public void recordStorageVersion(ObjectNode definition) {
        for (ObjectNode version : Json.objectsAt(definition, "spec", "versions")) {
            if (version.path("storage").asBoolean(false)) {
                ObjectNode status = Json.ensureObject(definition, "status");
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

    /** What is wrong with a new definition, which has its defaults, beside its metadata. */
    public List<Cause> validateCreate(ObjectNode definition) {
        return validate(definition, null);
    }

    /**
     * What is wrong with a changed definition. A schema that was accepted before may stay as it is.
     */
    public List<Cause> validateUpdate(ObjectNode definition, ObjectNode old) {
        return validate(definition, old);
    }

    /** What is wrong with a definition of which only the status changed. */
    public List<Cause> validateStatusUpdate(ObjectNode definition) {
        var faults = new SchemaFieldErrors();
        CrdNamesValidation.check(Json.at(definition, "status", "acceptedNames"), "status", faults);
        return faults.causes();
    }

    /** Texts for Warning headers: formats that mean nothing, unless they were there before. */
    public List<String> warnings(ObjectNode definition, @Nullable ObjectNode old) {
        List<String> known = old == null ? List.of() : UnknownSchemaFormats.of(old);
        return UnknownSchemaFormats.of(definition).stream()
                .filter(format -> !known.contains(format))
                .map(format -> "unrecognized format \"" + format + "\"")
                .toList();
    }

    private List<Cause> validate(ObjectNode definition, @Nullable ObjectNode old) {
        var faults = new SchemaFieldErrors();
        var spec = new CrdSpec(definition.path("spec"));
        name(definition, faults);
        CrdScopeValidation.check(spec, faults);
        CrdVersionValidation.check(spec, faults);
        schemas.check(spec, old == null ? null : new CrdSpec(old.path("spec")), faults);
        CrdNamesValidation.required(spec.json().path("names"), faults);
        CrdNamesValidation.check(spec.json().path("names"), "spec", faults);
        CrdConversionValidation.check(spec.json().path("conversion"), faults);
        if (old != null) {
            immutable(definition, old, faults);
        }
        CrdNamesValidation.check(Json.at(definition, "status", "acceptedNames"), "status", faults);
        StoredVersionsValidation.check(definition, faults);
        ApiApprovalValidation.check(definition, old, faults);
        return faults.causes();
    }

    private static void name(ObjectNode definition, SchemaFieldErrors faults) {
        String name = Json.text(definition, "metadata", "name");
        String plural = Json.text(definition, "spec", "names", "plural");
        if (!name.equals(plural + "." + Json.text(definition, "spec", "group"))) {
            faults.invalid("metadata.name", name, "must be spec.names.plural+\".\"+spec.group");
        }
    }

    /** What names the stored objects, and their paths, stays. */
    private static void immutable(ObjectNode definition, ObjectNode old, SchemaFieldErrors faults) {
        boolean established =
                Json.objectsAt(old, "status", "conditions").stream()
                        .anyMatch(each ->
                                each.path("type").asString("").equals("Established")
                                        && each.path("status").asString("").equals("True"));
        if (established) {
            same(definition, old, faults, "spec", "scope");
            same(definition, old, faults, "spec", "names", "kind");
        }
        same(definition, old, faults, "spec", "group");
        same(definition, old, faults, "spec", "names", "plural");
    }

    private static void same(ObjectNode one, ObjectNode other, SchemaFieldErrors faults, String... path) {
        JsonNode value = Json.at(one, path);
        if (!SemanticEquality.of(value, Json.at(other, path))) {
            faults.invalid(String.join(".", path), value.asString(""), "field is immutable");
        }
    }
}
