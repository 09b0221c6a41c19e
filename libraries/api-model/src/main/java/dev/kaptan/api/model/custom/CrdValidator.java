package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.helpers.YieldingFieldManager;

import org.jspecify.annotations.Nullable;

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
    public void validateCreate(Field crd) {
        validate(crd, null);
    }

    /**
     * Validates an updated CRD. An unchanged schema is accepted even if it would now be rejected.
     */
    public void validateUpdate(Field crd, Field old) {
        validate(crd, old);
    }

    /** Validates a status update of a CRD. */
    public void validateStatusUpdate(Field crd) {
        CrdNamesValidation.validate(crd.get("status", "acceptedNames"));
    }

    /** Returns the warnings about the schemas that the old CRD did not have. */
    public List<String> warnings(
            ObjectNode crd, @Nullable ObjectNode old, KubernetesRelease release) {
        List<String> known = old == null ? List.of() : CrdSchemaWarnings.of(old, release);
        return CrdSchemaWarnings.of(crd, release).stream()
                .filter(warning -> !known.contains(warning))
                .toList();
    }

    private void validate(Field crd, @Nullable Field old) {
        Field spec = crd.get("spec");
        String required = spec.get("names", "plural").text() + "." + spec.get("group").text();
        String mismatch = "must be spec.names.plural+\".\"+spec.group";
        Field name = crd.get("metadata", "name").or("");
        name.invalidIf(!name.is(required), mismatch);
        Field prefix = crd.get("metadata", "generateName");
        prefix.invalidIf(old == null && !prefix.isEmpty() && !prefix.is(required), mismatch);
        CrdGroupAndScopeValidation.validate(spec);
        CrdVersionValidation.validate(new CrdSpec(spec));
        schemas.validate(
                new CrdSpec(spec),
                old == null ? null : new CrdSpec(old.get("spec")),
                old != null || !isBundled(crd));
        CrdNamesValidation.validateRequired(spec.get("names"));
        CrdNamesValidation.validate(spec.get("names"));
        CrdConversionValidation.validate(spec.get("conversion"));
        if (old != null) {
            validateImmutableFields(spec, old);
        }
        validateStatusUpdate(crd);
        StoredVersionsValidation.validate(crd);
        ApiApprovalValidation.validate(crd, old);
    }

    /** The rules of bundled CRDs are checked by tests, so that no start compiles them (ADR 98). */
    private static boolean isBundled(Field crd) {
        var managers = crd.get("metadata", "managedFields").items();
        return managers.size() == 1
                && managers.getFirst().get("manager").is(YieldingFieldManager.NAME);
    }

    /**
     * Rejects changes to the fields that determine the names and storage paths of custom resources.
     */
    private static void validateImmutableFields(Field spec, Field old) {
        boolean established =
                old.get("status", "conditions").items().stream()
                        .anyMatch(each ->
                                each.get("type").is("Established")
                                        && each.get("status").is("True"));
        var paths =
                established
                        ? List.of("scope", "names.kind", "group", "names.plural")
                        : List.of("group", "names.plural");
        for (String path : paths) {
            String[] names = path.split("\\.");
            spec.get(names).or("").requireUnchanged(old.get("spec").get(names).or(""));
        }
    }
}
