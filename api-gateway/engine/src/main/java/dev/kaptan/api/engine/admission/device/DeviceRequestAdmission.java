package dev.kaptan.api.engine.admission.device;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.cel.device.DeviceSelector;
import dev.kaptan.cel.device.DeviceSelector.DeviceSelectorException;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
        var request = AdmissionAttributes.of(view).stable();
        var kind = request.served().kind();
        if (!kind.group().equals(GROUP) || request.object() == null) {
            return;
        }
        Field root = Field.of(request.requireObject());
        Field spec = root.get("spec");
        switch (request.subresource().isEmpty()
                ? kind.plural()
                : kind.plural() + "/" + request.subresource()) {
            case "resourceclaims/status" -> allocation(request, root);
            case "deviceclasses" -> deviceClass(request, spec);
            case "resourceclaims" -> claim(request, spec);
            case "resourceclaimtemplates" -> claim(request, spec.get("spec"));
            default -> {
                // Other kinds contain no device selectors.
            }
        }
        if (spec.hasErrors()) {
            throw ApiException.invalid(kind.group(), kind.kind(), request.name(), spec.causes());
        }
    }

    /**
     * Validates a DeviceClass's extended resource, and its selectors unless the update leaves them
     * unchanged.
     */
    private static void deviceClass(AdmissionRequest request, Field spec) {
        ObjectNode old = request.oldObject();
        if (old == null
                || !Json.at(old, "spec", "selectors").equals(spec.get("selectors").value())) {
            selectors(spec);
        }
        Field resource = spec.get("extendedResourceName");
        resource.checkIfSet(DeviceRequestAdmission::extendedResourceErrors);
    }

    private static List<String> extendedResourceErrors(String name) {
        var errors = new ArrayList<String>();
        if (!name.contains("/")) {
            errors.add("a name must be a domain-prefixed path, such as 'example.com/my-prop'");
        } else if (name.contains("kubernetes.io/")) {
            errors.add("must not have \"kubernetes.io/\" domain");
        }
        if (name.startsWith("requests.")) {
            errors.add("must not have \"requests.\" prefix");
        }
        errors.addAll(NameValidation.qualifiedName("requests." + name));
        return errors;
    }

    /** Checks an allocation that newly grants admin access. */
    private void allocation(AdmissionRequest request, Field claim) {
        ObjectNode old = request.oldObject();
        if (old == null || adminResult(Field.of(old)).isEmpty()) {
            adminResult(claim)
                    .ifPresent(flag -> requireAdminAccessLabel(request.namespace(), flag));
        }
    }

    private static Optional<Field> adminResult(Field claim) {
        return claim.get("status", "allocation", "devices", "results").items().stream()
                .map(result -> result.get("adminAccess"))
                .filter(Field::flag)
                .findFirst();
    }

    /** Validates a new claim's device requests. Updates cannot change the spec. */
    private void claim(AdmissionRequest request, Field spec) {
        if (request.oldObject() != null) {
            return;
        }
        List<Field> requests = spec.get("devices", "requests").items();
        boolean admin = false;
        for (int i = 0; i < requests.size(); i++) {
            Field exactly = requests.get(i).get("exactly");
            selectors(exactly);
            requests.get(i)
                    .get("firstAvailable")
                    .items()
                    .forEach(DeviceRequestAdmission::selectors);
            if (!admin && exactly.get("adminAccess").flag()) {
                admin = true;
                requireAdminAccessLabel(
                        request.namespace(),
                        spec.reportedAt("spec.devices.requests").item(i).get("adminAccess"));
            }
        }
    }

    /**
     * Requires the Namespace label that allows admin access. As in upstream, the error uses the
     * ResourceClaim field path even for templates.
     */
    private void requireAdminAccessLabel(String namespace, Field adminAccess) {
        JsonNode labels = namespaces.labels(namespaces.key("", namespace));
        adminAccess.forbiddenIf(
                !Json.text(labels, ADMIN).equals("true"),
                "admin access to devices requires the `"
                        + ADMIN
                        + ": true` label on the containing namespace");
    }

    private static void selectors(Field holder) {
        for (Field selector : holder.get("selectors").items()) {
            if (selector.has("cel")) {
                expression(selector.get("cel", "expression"));
            }
        }
    }

    private static void expression(Field expression) {
        if (expression.text().length() > MAX_EXPRESSION_LENGTH) {
            expression.tooLong(MAX_EXPRESSION_LENGTH);
            return;
        }
        try {
            expression.forbiddenIf(
                    DeviceSelector.compile(expression.text()).exceedsCostLimit(),
                    "too complex, exceeds cost limit");
        } catch (DeviceSelectorException failure) {
            expression.or("").invalid(String.valueOf(failure.getMessage()));
        }
    }
}
