package dev.kaptan.api.engine.admission.device;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.engine.authorization.node.NodeIdentity;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Requires further permissions for a ResourceClaim's status (KEP-4817): {@code
 * resourceclaims/binding} to allocate or reserve it, and {@code resourceclaims/driver} for each
 * driver whose devices change.
 */
public final class ClaimStatusAuthorization implements ValidatingAdmissionPlugin {

    private static final String GROUP = "resource.k8s.io";
    private static final String CLAIMS = "resourceclaims";

    private final boolean enabled;
    private final PermissionChecker permissions;

    public ClaimStatusAuthorization(KubernetesRelease release, Authorizer authorizer) {
        enabled = release.enables(FeatureGate.DRA_RESOURCE_CLAIM_GRANULAR_STATUS_AUTHORIZATION);
        permissions = new PermissionChecker(authorizer);
    }

    @Override
    public boolean handles(Operation operation) {
        return enabled && operation == Operation.UPDATE;
    }

    @Override
    public void validate(AdmissionRequest view) {
        var kind = AdmissionAttributes.of(view).served().kind();
        if (!kind.group().equals(GROUP)
                || !kind.plural().equals(CLAIMS)
                || !view.subresource().equals("status")) {
            return;
        }
        var request = AdmissionAttributes.of(view).stable();
        Field status = Field.of(request.requireObject()).get("status");
        Field old = Field.of(Objects.requireNonNull(request.oldObject())).get("status");
        if (status.get("allocation").differsFrom(old.get("allocation"))
                || !entries(status, "reservedFor").equals(entries(old, "reservedFor"))) {
            checkBinding(request, status.get("allocation"));
        }
        // Deallocation drops the devices of all drivers.
        if (status.get("allocation").isSet()) {
            changedDrivers(status, old).forEach(driver -> checkDriver(request, status, driver));
        }
        if (status.hasErrors()) {
            throw ApiException.invalid(GROUP, kind.kind(), request.name(), status.causes());
        }
    }

    private void checkBinding(AdmissionAttributes request, Field allocation) {
        var denial = denial(request, request.verb(), "binding", "", "");
        if (denial != null) {
            allocation.forbidden(
                    "changing status.allocation or status.reservedFor requires resource=\"resourceclaims/binding\", verb=\"%s\" permission: %s"
                            .formatted(request.verb(), denial.getMessage()));
        }
    }

    private void checkDriver(AdmissionAttributes request, Field status, String driver) {
        String node = onlyNode(status.get("allocation").value());
        String anywhere = "arbitrary-node:" + request.verb();
        List<String> verbs =
                !node.isEmpty() && NodeIdentity.isAccountOn(request.user(), node)
                        ? List.of("associated-node:" + request.verb(), anywhere)
                        : List.of(anywhere);
        ApiException first = null;
        for (String verb : verbs) {
            var denial = denial(request, verb, "driver", request.namespace(), driver);
            if (denial == null) {
                return;
            }
            first = first == null ? denial : first;
        }
        status.get("devices")
                .forbidden(
                        "changing status.devices requires resource=\"resourceclaims/driver\", verb=\"[%s]\" permission: %s"
                                .formatted(
                                        String.join(" ", verbs),
                                        Objects.requireNonNull(first).getMessage()));
    }

    private @Nullable ApiException denial(
            AdmissionAttributes request,
            String verb,
            String subresource,
            String namespace,
            String name) {
        return permissions.denial(
                request.user(),
                new RequestInfo(true, verb, "", GROUP, "v1", namespace, CLAIMS, subresource, name));
    }

    private static List<JsonNode> entries(Field status, String list) {
        return status.value().path(list).valueStream().toList();
    }

    /** Returns the drivers of the entries that are added, changed or removed. */
    private static Set<String> changedDrivers(Field status, Field old) {
        var after = new HashSet<>(entries(status, "devices"));
        var before = new HashSet<>(entries(old, "devices"));
        var drivers = new TreeSet<String>();
        Stream.concat(after.stream(), before.stream())
                .filter(device -> after.contains(device) != before.contains(device))
                .forEach(device -> drivers.add(Json.text(device, "driver")));
        return drivers;
    }

    /** Returns the Node if the allocation selects exactly one by its name, and otherwise "". */
    private static String onlyNode(JsonNode allocation) {
        JsonNode terms = Json.at(allocation, "nodeSelector", "nodeSelectorTerms");
        JsonNode fields = terms.path(0).path("matchFields");
        JsonNode values = fields.path(0).path("values");
        return terms.size() == 1
                        && terms.path(0).path("matchExpressions").isEmpty()
                        && fields.size() == 1
                        && Json.text(fields.path(0), "key").equals("metadata.name")
                        && Json.text(fields.path(0), "operator").equals("In")
                        && values.size() == 1
                ? values.path(0).asString("")
                : "";
    }
}
