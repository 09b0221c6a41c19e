package dev.kaptan.api.engine.rest.service;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.model.builtin.service.ClusterIpValidation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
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
        Field field = Field.of(spec, "spec");
        Field policy = field.get("ipFamilyPolicy").or("SingleStack");
        policy.invalidIf(
                policy.is("RequireDualStack") && !policy.is(Json.text(old, "ipFamilyPolicy")),
                "this cluster is not configured for dual-stack services");
        Field families = field.get("ipFamilies");
        if (!families.value().equals(old.path("ipFamilies"))) {
            policy.invalidIf(
                    families.size() > 1 && policy.is("SingleStack"),
                    "must be 'RequireDualStack' or 'PreferDualStack' when multiple IP families are"
                            + " specified");
            families.items()
                    .forEach(family ->
                            family.invalidIf(family.is("IPv6"), "not configured on this cluster"));
        }
        if (field.hasErrors()) {
            // As upstream, reports malformed fields instead of their consequences.
            Field malformed = field.detached();
            ClusterIpValidation.validate(malformed);
            throw ApiException.invalid(
                    "",
                    "Service",
                    request.name(),
                    (malformed.hasErrors() ? malformed : field).causes());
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
