package dev.kaptan.api.engine.admission;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;
import dev.kaptan.plugin.authentication.User;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Records the requesting user in a new CertificateSigningRequest, because signers rely on it. This
 * plugin cannot be disabled, because upstream does this in its registry.
 */
public final class CsrRequesterAdmission implements MutatingAdmissionPlugin {

    @Override
    public void mutate(AdmissionRequest request) {
        if (request.operation() != Operation.CREATE
                || !request.isFor("certificates.k8s.io", "certificatesigningrequests")) {
            return;
        }
        User user = request.user();
        ObjectNode spec = Json.ensureObject(request.requireObject(), "spec");
        spec.remove(List.of("uid", "groups", "extra"));
        spec.put("username", user.name());
        if (!user.uid().isEmpty()) {
            spec.put("uid", user.uid());
        }
        add(spec, "groups", user.groups());
        if (!user.extra().isEmpty()) {
            ObjectNode extra = spec.putObject("extra");
            user.extra().forEach((key, values) -> add(extra, key, values));
        }
    }

    private static void add(ObjectNode object, String field, List<String> texts) {
        ArrayNode array = object.putArray(field);
        texts.forEach(array::add);
    }
}
