package dev.kaptan.api.engine.admission.device;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.validation.ResourceNames;
import dev.kaptan.cel.device.DeviceSelector;
import dev.kaptan.cel.device.DeviceSelector.DeviceSelectorException;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Rejects device selectors that do not compile or are too costly. Also rejects admin access to
 * devices unless the Namespace has the label that allows it.
 */
public final class DeviceRequestAdmission implements ValidatingAdmissionPlugin {

    private static final String GROUP = "resource.k8s.io";
    private static final String ADMIN = "resource.kubernetes.io/admin-access";

    /** Upstream's CELSelectorExpressionMaxLength. */
    private static final int MAX_EXPRESSION_LENGTH = 10 * 1024;

    private final ServedResource namespaces;

    public DeviceRequestAdmission(ServedResources resources) {
        this.namespaces = resources.require("", "v1", "namespaces");
    }

    @Override
    public void validate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        var kind = request.served().kind();
        if (!kind.group().equals(GROUP)
                || request.object() == null
                || !request.subresource().isEmpty()) {
            return;
        }
        var errors = new FieldErrors();
        JsonNode spec = request.requireObject().path("spec");
        switch (kind.plural()) {
            case "deviceclasses" -> deviceClass(request, spec, errors);
            case "resourceclaims" -> claim(request, spec, "spec", errors);
            case "resourceclaimtemplates" -> claim(request, spec.path("spec"), "spec.spec", errors);
            default -> {
                // Other kinds contain no device selectors.
            }
        }
        if (!errors.isEmpty()) {
            throw ApiException.invalid(kind.group(), kind.kind(), request.name(), errors.causes());
        }
    }

    /**
     * Validates a DeviceClass's extended resource, and its selectors unless the update leaves them
     * unchanged.
     */
    private static void deviceClass(
            AdmissionAttributes request, JsonNode spec, FieldErrors errors) {
        ObjectNode old = request.oldObject();
        if (old == null || !Json.at(old, "spec", "selectors").equals(spec.path("selectors"))) {
            selectors(spec, "spec", errors);
        }
        String resource = Json.text(spec, "extendedResourceName");
        if (spec.has("extendedResourceName") && !ResourceNames.isExtended(resource)) {
            errors.invalid(
                    "spec.extendedResourceName",
                    resource,
                    "must be a valid extended resource name");
        }
    }

    /** Validates a new claim's device requests. Updates cannot change the spec. */
    private void claim(
            AdmissionAttributes request, JsonNode spec, String path, FieldErrors errors) {
        if (request.oldObject() != null) {
            return;
        }
        List<ObjectNode> requests = Json.objectsAt(spec, "devices", "requests");
        boolean admin = false;
        for (int i = 0; i < requests.size(); i++) {
            String place = path + ".devices.requests[" + i + "]";
            JsonNode exactly = requests.get(i).path("exactly");
            selectors(exactly, place + ".exactly", errors);
            List<ObjectNode> alternatives = Json.objectsAt(requests.get(i), "firstAvailable");
            for (int j = 0; j < alternatives.size(); j++) {
                selectors(alternatives.get(j), place + ".firstAvailable[" + j + "]", errors);
            }
            if (!admin && exactly.path("adminAccess").asBoolean(false)) {
                admin = true;
                requireAdminAccessLabel(request.namespace(), i, errors);
            }
        }
    }

    /**
     * Requires the Namespace label that allows admin access. As in upstream, the error uses the
     * ResourceClaim field path even for templates.
     */
    private void requireAdminAccessLabel(String namespace, int index, FieldErrors errors) {
        JsonNode labels = namespaces.labels(namespaces.key("", namespace));
        if (!labels.path(ADMIN).asString("").equals("true")) {
            errors.forbidden(
                    "spec.devices.requests[" + index + "].adminAccess",
                    "admin access to devices requires the `"
                            + ADMIN
                            + ": true` label on the containing namespace");
        }
    }

    private static void selectors(JsonNode holder, String path, FieldErrors errors) {
        List<ObjectNode> selectors = Json.objectsAt(holder, "selectors");
        for (int i = 0; i < selectors.size(); i++) {
            if (selectors.get(i).has("cel")) {
                expression(
                        Json.text(selectors.get(i), "cel", "expression"),
                        path + ".selectors[" + i + "].cel.expression",
                        errors);
            }
        }
    }

    private static void expression(String expression, String path, FieldErrors errors) {
        if (expression.length() > MAX_EXPRESSION_LENGTH) {
            errors.tooLong(path, MAX_EXPRESSION_LENGTH);
            return;
        }
        try {
            if (DeviceSelector.compile(expression).exceedsCostLimit()) {
                errors.forbidden(path, "too complex, exceeds cost limit");
            }
        } catch (DeviceSelectorException failure) {
            errors.invalid(path, expression, String.valueOf(failure.getMessage()));
        }
    }
}
