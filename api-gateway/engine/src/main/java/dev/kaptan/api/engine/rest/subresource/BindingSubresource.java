package dev.kaptan.api.engine.rest.subresource;

import dev.kaptan.api.engine.admission.AdmissionChain;
import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.rest.write.AdmissionView;
import dev.kaptan.api.engine.rest.write.RequestBodyDecoder;
import dev.kaptan.api.engine.rest.write.UpdateFunction;
import dev.kaptan.api.engine.rest.write.WritePipeline;
import dev.kaptan.api.engine.rest.write.WriteScope;
import dev.kaptan.api.engine.rest.write.WriteTarget;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.builtin.pod.BindingStrategy;
import dev.kaptan.api.model.decode.ObjectDecoder.DecodedObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.release.ReleaseMessages;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.List;

/** Serves {@code pods/binding} and {@code bindings}, which assign a Pod to a node exactly once. */
public final class BindingSubresource {

    private final ServedResource bindings;
    private final ServedResource pods;
    private final SubresourceCreateAdmission admission;
    private final WritePipeline pipeline;
    private final Clock clock;
    private final KubernetesRelease release;

    public BindingSubresource(
            ServedResources resources,
            AdmissionChain admission,
            WritePipeline pipeline,
            Clock clock) {
        this.bindings = resources.require("", "v1", "bindings");
        this.pods = resources.require("", "v1", "pods");
        this.admission = new SubresourceCreateAdmission(admission);
        this.pipeline = pipeline;
        this.clock = clock;
        this.release = resources.kinds().release();
    }

    public ApiResponse serve(ApiRequest request) {
        OutputFormat format = OutputFormat.negotiateObject(request);
        DecodedObject body = RequestBodyDecoder.object(bindings.kind(), request);
        ObjectNode binding = body.object();
        WriteTarget pod = WriteTarget.of(pods, request);
        WriteTarget target = pod.name().isEmpty() ? pod.named(MetadataFields.name(binding)) : pod;
        WriteTarget requested =
                pod.name().isEmpty() ? WriteTarget.of(bindings, request).named(target.name()) : pod;
        List<String> warnings =
                admission.admit(requested, body, created -> check(target.name(), created));
        pipeline.write(
                target,
                WriteScope.AS_COMPUTED,
                AdmissionView.NOTHING,
                UpdateFunction.ofExisting(target, old -> bound(target, old, binding)));
        return ResponseEncoder.tree(201, success(), format, warnings);
    }

    private void check(String pod, ObjectNode binding) {
        if (!MetadataFields.name(binding).equals(pod)) {
            throw ApiException.badRequest("name in URL does not match name in Binding object");
        }
        Field root = Field.of(binding);
        new BindingStrategy().validateCreate(root);
        var causes = ReleaseMessages.causes(release, bindings.kind().kind(), root.causes());
        if (!causes.isEmpty()) {
            throw ApiException.unclassified(ApiException.joined(causes));
        }
    }

    private ObjectNode bound(WriteTarget target, ObjectNode pod, ObjectNode binding) {
        requireBindable(target, pod);
        ObjectNode bound = pod.deepCopy();
        // The Binding's UID and resourceVersion, if set, act as preconditions on the Pod.
        MetadataFields.of(bound)
                .put("uid", MetadataFields.uid(binding))
                .put("resourceVersion", Json.text(binding, "metadata", "resourceVersion"));
        Json.ensureObject(bound, "spec").put("nodeName", Json.text(binding, "target", "name"));
        copy("annotations", binding, bound);
        if (release.enables(FeatureGate.POD_TOPOLOGY_LABELS_ADMISSION)) {
            copy("labels", binding, bound);
        }
        if (release.enables(FeatureGate.CLEARING_NOMINATED_NODE_NAME_AFTER_BINDING)) {
            Json.ensureObject(bound, "status").remove("nominatedNodeName");
        }
        markScheduled(bound);
        return bound;
    }

    private static void requireBindable(WriteTarget target, ObjectNode pod) {
        if (MetadataFields.isDeleting(pod)) {
            throw conflict(
                    target,
                    "pod " + target.name() + " is being deleted, cannot be assigned to a host");
        }
        String current = Json.text(pod, "spec", "nodeName");
        if (!current.isEmpty()) {
            throw conflict(
                    target,
                    "pod %s is already assigned to node \"%s\"".formatted(target.name(), current));
        }
        if (!Json.at(pod, "spec", "schedulingGates").isEmpty()) {
            throw conflict(target, "pod " + target.name() + " has non-empty .spec.schedulingGates");
        }
    }

    private static ApiException conflict(WriteTarget target, String explanation) {
        return ApiException.conflict("", "pods/binding", target.name(), explanation);
    }

    /** Copies a Binding's annotations or labels to the Pod, as upstream does (KEP-4742). */
    private static void copy(String field, ObjectNode binding, ObjectNode pod) {
        var entries = Json.objectAt(binding, "metadata", field);
        if (entries != null && !entries.isEmpty()) {
            Json.ensureObject(pod, "metadata", field).setAll(entries);
        }
    }

    private void markScheduled(ObjectNode pod) {
        ObjectNode status = Json.ensureObject(pod, "status");
        ArrayNode conditions = status.withArray("conditions");
        ObjectNode scheduled =
                Json.objectsAt(status, "conditions").stream()
                        .filter(c -> c.path("type").asString("").equals("PodScheduled"))
                        .findFirst()
                        .orElseGet(conditions::addObject);
        scheduled.remove(List.of("reason", "message", "observedGeneration"));
        scheduled
                .put("type", "PodScheduled")
                .put("status", "True")
                .putNull("lastProbeTime")
                .put("lastTransitionTime", MetadataFields.format(clock.instant()));
    }

    private static ObjectNode success() {
        ObjectNode status = Json.object();
        status.put("kind", "Status").put("apiVersion", "v1").putObject("metadata");
        return status.put("status", "Success").put("code", 201);
    }
}
