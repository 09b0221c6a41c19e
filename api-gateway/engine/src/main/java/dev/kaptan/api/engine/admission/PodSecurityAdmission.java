package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.admission.podsecurity.PodSecurityConfig;
import dev.kaptan.api.engine.admission.podsecurity.PodSecurityEvaluator;
import dev.kaptan.api.engine.admission.podsecurity.PodSecurityVerdict;
import dev.kaptan.api.engine.endpoints.audit.AuditAnnotations;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Map;

/**
 * Enforces the Pod Security level set by Namespace labels, like upstream's PodSecurity plugin. Also
 * warns about workloads whose Pods would be rejected.
 */
public final class PodSecurityAdmission implements ValidatingAdmissionPlugin {

    /** The path of the Pod template in each workload, keyed by {@code resource.group}. */
    private static final Map<String, String[]> WORKLOADS =
            Map.of(
                    "podtemplates.", new String[] {"template"},
                    "replicationcontrollers.", new String[] {"spec", "template"},
                    "replicasets.apps", new String[] {"spec", "template"},
                    "deployments.apps", new String[] {"spec", "template"},
                    "statefulsets.apps", new String[] {"spec", "template"},
                    "daemonsets.apps", new String[] {"spec", "template"},
                    "jobs.batch", new String[] {"spec", "template"},
                    "cronjobs.batch", new String[] {"spec", "jobTemplate", "spec", "template"});

    private final PodSecurityEvaluator security;
    private final ServedResource namespaces;
    private final ServedResource pods;

    public PodSecurityAdmission(ServedResources resources, PodSecurityConfig config) {
        this.security = new PodSecurityEvaluator(config);
        this.namespaces = resources.require("", "v1", "namespaces");
        this.pods = resources.require("", "v1", "pods");
    }

    @Override
    public String name() {
        return "PodSecurity";
    }

    @Override
    public void validate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        if (request.operation() == Operation.DELETE || request.subresourceKind() != null) {
            return;
        }
        var kind = request.served().kind();
        if (kind.group().isEmpty() && kind.plural().equals("pods")) {
            pod(request, request.requireObject());
        } else if (request.isFor("", "namespaces")) {
            namespace(request, request.requireObject());
        } else if (request.subresource().isEmpty()) {
            String[] place = WORKLOADS.get(kind.plural() + "." + kind.group());
            JsonNode template = place == null ? null : Json.at(request.requireObject(), place);
            if (template != null && template.isObject()) {
                String user = request.user().name();
                apply(
                        request,
                        security.workload(request.namespace(), labels(request), user, template));
            }
        }
    }

    private JsonNode labels(AdmissionAttributes request) {
        return namespaces.labels(namespaces.key("", request.namespace()));
    }

    private void pod(AdmissionAttributes request, ObjectNode pod) {
        ObjectNode old = request.oldObject();
        if (old == null
                || PodSecurityEvaluator.isSignificantUpdate(request.subresource(), pod, old)) {
            String user = request.user().name();
            apply(request, security.pod(request.namespace(), labels(request), user, pod));
        }
    }

    private void namespace(AdmissionAttributes request, ObjectNode namespace) {
        String name = MetadataFields.name(namespace);
        ObjectNode old = request.oldObject();
        @Nullable JsonNode oldLabels = old == null ? null : Json.at(old, "metadata", "labels");
        PodSecurityVerdict verdict =
                security.namespace(
                        name,
                        Json.at(namespace, "metadata", "labels"),
                        oldLabels,
                        () ->
                                pods.cache().consistent().all(pods.prefix(name)).stream()
                                        .map(CachedObject::tree)
                                        .toList());
        apply(request, verdict);
    }

    private static void apply(AdmissionAttributes request, PodSecurityVerdict verdict) {
        verdict.auditAnnotations()
                .forEach((name, value) ->
                        AuditAnnotations.add("pod-security.kubernetes.io/" + name, value));
        if (!verdict.rejection().isEmpty()) {
            throw request.forbidden(verdict.rejection());
        }
        if (!verdict.invalid().isEmpty()) {
            var kind = request.served().kind();
            throw ApiException.invalid(
                    kind.group(), kind.kind(), request.name(), verdict.invalid());
        }
        verdict.warnings().forEach(request::warn);
    }
}
