package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.Base64;
import java.util.List;

/**
 * The strategy for APIServices. An APIService without a Service reference is local, which means
 * that this server serves its API group version. It is Available as soon as it is created.
 */
public final class ApiServiceStrategy extends StatusStrategy {

    private static final int MAX_GROUP_PRIORITY = 20_000;
    private static final int MAX_VERSION_PRIORITY = 1_000;
    private static final int MAX_PORT = 65_535;
    private static final List<String> STATUSES = List.of("True", "False", "Unknown");

    /** The condition of every APIService without a Service. */
    public static final JsonStatusCondition LOCAL =
            new JsonStatusCondition(
                    "Available", true, "Local", "Local APIServices are always available");

    @Override
    public void prepareForCreate(ObjectNode apiService) {
        super.prepareForCreate(apiService);
        if (!Json.at(apiService, "spec", "service").isObject()) {
            String now = Json.text(apiService, "metadata", "creationTimestamp");
            LOCAL.setOn(apiService, Instant.parse(now));
        }
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode apiService, ObjectNode old) {
        KindStrategySupport.restoreField(apiService, old, "spec");
        KindStrategySupport.restoreMetadata(apiService, old);
    }

    @Override
    public List<String> resetFields(String subresource) {
        return subresource.isEmpty() ? List.of() : List.of("metadata", "spec");
    }

    @Override
    public boolean allowsUnconditionalUpdate() {
        return false;
    }

    /**
     * Accepts any path segment, because the core group's APIService is named {@code v1.} with a
     * trailing dot.
     */
    @Override
    public List<String> validateName(String name) {
        return NameValidation.pathSegment(name);
    }

    @Override
    public List<Cause> validateCreate(ObjectNode apiService) {
        var errors = new FieldErrors();
        JsonNode spec = apiService.path("spec");
        String group = Json.text(spec, "group");
        String version = Json.text(spec, "version");
        String name = Json.text(apiService, "metadata", "name");
        String needed = version + "." + group;
        if (!name.equals(needed)) {
            errors.invalid(
                    "metadata.name",
                    name,
                    "must be `spec.version+\".\"+spec.group`: \"" + needed + "\"");
        }
        if (group.isEmpty() && !version.equals("v1")) {
            errors.required(
                    "spec.group", "only v1 may have an empty group and it better be legacy kube");
        } else if (!group.isEmpty()) {
            errors.invalid("spec.group", group, NameValidation.dnsSubdomain(group));
        }
        errors.invalid("spec.version", version, NameValidation.dns1035Label(version));
        validatePriority(spec, "groupPriorityMinimum", MAX_GROUP_PRIORITY, errors);
        validatePriority(spec, "versionPriority", MAX_VERSION_PRIORITY, errors);
        if (spec.path("service").isObject()) {
            validateRemote(spec, errors);
        } else {
            validateLocal(spec, errors);
        }
        return errors.causes();
    }

    private static void validatePriority(JsonNode spec, String field, int max, FieldErrors errors) {
        long priority = spec.path(field).asLong(0);
        if (priority <= 0 || priority > max) {
            errors.invalid("spec." + field, priority, "must be positive and less than " + max);
        }
    }

    private static void validateRemote(JsonNode spec, FieldErrors errors) {
        for (String field : List.of("namespace", "name")) {
            if (Json.text(spec, "service", field).isEmpty()) {
                errors.required("spec.service." + field);
            }
        }
        long port = Json.at(spec, "service", "port").asLong(0);
        if (port < 1 || port > MAX_PORT) {
            errors.invalid(
                    "spec.service.port",
                    port,
                    "port is not valid: must be between 1 and 65535, inclusive");
        }
        if (skipsTlsVerification(spec) && !Json.text(spec, "caBundle").isEmpty()) {
            errors.invalidValue(
                    "spec.insecureSkipTLSVerify", true, "may not be true if caBundle is present");
        }
    }

    private static void validateLocal(JsonNode spec, FieldErrors errors) {
        String bundle = Json.text(spec, "caBundle");
        if (!bundle.isEmpty()) {
            errors.invalid(
                    "spec.caBundle",
                    Base64.getMimeDecoder().decode(bundle).length + " bytes",
                    "local APIServices may not have a caBundle");
        }
        if (skipsTlsVerification(spec)) {
            errors.invalidValue(
                    "spec.insecureSkipTLSVerify",
                    true,
                    "local APIServices may not have insecureSkipTLSVerify");
        }
    }

    private static boolean skipsTlsVerification(JsonNode spec) {
        return spec.path("insecureSkipTLSVerify").asBoolean(false);
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode apiService, ObjectNode old) {
        return validateCreate(apiService);
    }

    @Override
    public List<Cause> validateStatusUpdate(ObjectNode apiService, ObjectNode old) {
        var errors = new FieldErrors();
        List<ObjectNode> conditions = Json.objectsAt(apiService, "status", "conditions");
        for (int i = 0; i < conditions.size(); i++) {
            String status = Json.text(conditions.get(i), "status");
            if (!STATUSES.contains(status)) {
                errors.notSupported("status.conditions[" + i + "].status", status, STATUSES);
            }
        }
        return errors.causes();
    }
}
