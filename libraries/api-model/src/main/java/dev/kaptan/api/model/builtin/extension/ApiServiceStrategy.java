package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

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
    protected boolean statusUpdateKeepsMetadata() {
        return true;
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
    public void validateCreate(Field apiService) {
        Field spec = apiService.get("spec");
        Field group = spec.get("group");
        Field version = spec.get("version");
        Field name = apiService.get("metadata", "name").or("");
        String needed = version.text() + "." + group.text();
        String mismatch = "must be `spec.version+\".\"+spec.group`: \"" + needed + "\"";
        name.invalidIf(!name.is(needed), mismatch);
        Field prefix = apiService.get("metadata", "generateName");
        prefix.invalidIf(
                !prefix.isEmpty()
                        && !prefix.is(needed)
                        && validateName(prefix.text() + "a").isEmpty(),
                mismatch);
        group.requiredIf(
                group.isEmpty() && !version.is("v1"),
                "only v1 may have an empty group and it better be legacy kube");
        group.checkIfNotEmpty(NameValidation::dnsSubdomain);
        version.check(NameValidation::dns1035Label);
        String range = "must be positive and less than ";
        spec.get("groupPriorityMinimum")
                .requireBetween(1, MAX_GROUP_PRIORITY, range + MAX_GROUP_PRIORITY);
        spec.get("versionPriority")
                .requireBetween(1, MAX_VERSION_PRIORITY, range + MAX_VERSION_PRIORITY);
        if (spec.has("service")) {
            validateRemote(spec);
        } else {
            validateLocal(spec);
        }
    }

    private static void validateRemote(Field spec) {
        spec.get("service", "namespace").require();
        spec.get("service", "name").require();
        spec.get("service", "port")
                .requireBetween(
                        1, MAX_PORT, "port is not valid: must be between 1 and 65535, inclusive");
        Field insecure = spec.get("insecureSkipTLSVerify");
        insecure.invalidIf(
                insecure.flag() && !spec.get("caBundle").isEmpty(),
                "may not be true if caBundle is present");
    }

    private static void validateLocal(Field spec) {
        Field bundle = spec.get("caBundle");
        if (!bundle.isEmpty()) {
            bundle.invalid(
                    Base64.getMimeDecoder().decode(bundle.text()).length + " bytes",
                    "local APIServices may not have a caBundle");
        }
        Field insecure = spec.get("insecureSkipTLSVerify");
        insecure.invalidIf(insecure.flag(), "local APIServices may not have insecureSkipTLSVerify");
    }

    @Override
    public void validateStatusUpdate(Field apiService, Field old) {
        for (Field condition : apiService.get("status", "conditions").items()) {
            condition.get("status").requireOneOf(STATUSES);
        }
    }
}
