package dev.kaptan.api.engine.rest.service;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.model.builtin.service.ClusterIpValidation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Rejects Services that require IPv6, as upstream does in an IPv4-only cluster. */
final class IpFamilyValidator {

    private IpFamilyValidator() {}

    /**
     * Rejects a Service that newly requires IPv6 or dual-stack. Unchanged fields are not checked,
     * so that a stored Service can always be updated.
     *
     * @throws ApiException Invalid if the Service is rejected
     */
    static void require(ObjectNode spec, AdmissionAttributes request) {
        if (needsNoAddress(spec)) {
            return;
        }
        JsonNode stored =
                request.oldObject() == null ? Json.object() : request.oldObject().path("spec");
        JsonNode old = needsNoAddress(stored) ? Json.object() : stored;
        var errors = new FieldErrors();
        String policy = Json.text(spec, "ipFamilyPolicy");
        if (policy.equals("RequireDualStack") && !policy.equals(Json.text(old, "ipFamilyPolicy"))) {
            errors.invalid(
                    "spec.ipFamilyPolicy",
                    policy,
                    "this cluster is not configured for dual-stack services");
        }
        JsonNode families = spec.path("ipFamilies");
        if (families.size() > 1
                && (policy.isEmpty() || policy.equals("SingleStack"))
                && !families.equals(old.path("ipFamilies"))) {
            errors.invalid(
                    "spec.ipFamilyPolicy",
                    policy,
                    "must be 'RequireDualStack' or 'PreferDualStack' when multiple IP families are"
                            + " specified");
        }
        for (int i = 0; i < families.size(); i++) {
            if (families.get(i).asString("").equals("IPv6")
                    && !families.equals(old.path("ipFamilies"))) {
                errors.invalid(
                        "spec.ipFamilies[" + i + "]", "IPv6", "not configured on this cluster");
            }
        }
        if (!errors.isEmpty()) {
            // As upstream, reports malformed fields instead of their consequences.
            var malformed = new FieldErrors();
            ClusterIpValidation.validate(new Field(spec, "spec", malformed));
            throw ApiException.invalid(
                    "",
                    "Service",
                    request.name(),
                    (malformed.isEmpty() ? errors : malformed).causes());
        }
    }

    /**
     * Returns whether IP families are irrelevant: for ExternalName Services and headless ones
     * without a selector.
     */
    private static boolean needsNoAddress(JsonNode spec) {
        return Json.text(spec, "type").equals("ExternalName")
                || Json.text(spec, "clusterIP").equals("None") && spec.path("selector").isEmpty();
    }
}
