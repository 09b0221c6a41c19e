package dev.kaptan.api.engine.subresource;

import dev.kaptan.api.engine.admission.AdmissionChain;
import dev.kaptan.api.engine.object.Meta;
import dev.kaptan.api.engine.output.OutputFormat;
import dev.kaptan.api.engine.output.ResponseEncoder;
import dev.kaptan.api.engine.request.ApiRequest;
import dev.kaptan.api.engine.request.ApiResponse;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.resource.Resources;
import dev.kaptan.api.engine.write.AdmissionView;
import dev.kaptan.api.engine.write.Bodies;
import dev.kaptan.api.engine.write.Change;
import dev.kaptan.api.engine.write.Part;
import dev.kaptan.api.engine.write.Target;
import dev.kaptan.api.engine.write.WritePipeline;
import dev.kaptan.api.model.decode.ObjectDecoder.Decoded;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.MetadataRules;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.List;

/** Gives a Pod its node, once: {@code pods/binding} and {@code bindings}. */
public final class BindingSubresource {

    private final Resource bindings;
    private final Resource pods;
    private final BodyAdmission admission;
    private final WritePipeline pipeline;
    private final Clock clock;

    public BindingSubresource(
            Resources resources, AdmissionChain admission, WritePipeline pipeline, Clock clock) {
        this.bindings = resources.require("", "v1", "bindings");
        this.pods = resources.require("", "v1", "pods");
        this.admission = new BodyAdmission(admission);
        this.pipeline = pipeline;
        this.clock = clock;
    }

    public ApiResponse serve(ApiRequest request) {
        OutputFormat format = OutputFormat.negotiateObject(request);
        Decoded body = Bodies.object(bindings.kind(), request);
        ObjectNode binding = body.object();
        Target pod = Target.of(pods, request);
        Target target = pod.name().isEmpty() ? pod.named(Meta.name(binding)) : pod;
        Target asked =
                pod.name().isEmpty() ? Target.of(bindings, request).named(target.name()) : pod;
        List<String> warnings = admission.admit(asked, body, made -> check(target.name(), made));
        pipeline.write(
                target,
                Part.AS_COMPUTED,
                AdmissionView.NOTHING,
                Change.ofExisting(target, old -> bound(target, old, binding)));
        return ResponseEncoder.tree(201, success(), format, warnings);
    }

    private static void check(String pod, ObjectNode binding) {
        if (!Meta.name(binding).equals(pod)) {
            throw ApiException.badRequest("name in URL does not match name in Binding object");
        }
        requireNode(pod, binding);
        var causes =
                MetadataRules.labels(Json.at(binding, "metadata", "labels"), "metadata.labels");
        if (!causes.isEmpty()) {
            throw ApiException.invalid("", "Binding", pod, causes);
        }
    }

    private static void requireNode(String name, ObjectNode binding) {
        String kind = Json.text(binding, "target", "kind");
        if (!kind.isEmpty() && !kind.equals("Node")) {
            throw invalid(
                    name,
                    "FieldValueNotSupported",
                    "target.kind",
                    "Unsupported value: \"" + kind + "\": supported values: \"Node\", \"<empty>\"");
        }
        if (Json.text(binding, "target", "name").isEmpty()) {
            throw invalid(name, "FieldValueRequired", "target.name", "Required value");
        }
    }

    private static ApiException invalid(String name, String reason, String field, String message) {
        return ApiException.invalid(
                "", "Binding", name, List.of(new Cause(reason, message, field)));
    }

    private ObjectNode bound(Target target, ObjectNode pod, ObjectNode binding) {
        requireBindable(target, pod);
        ObjectNode bound = pod.deepCopy();
        // Either may be missing; else the Pod must be the one that the client saw.
        Meta.of(bound)
                .put("uid", Meta.uid(binding))
                .put("resourceVersion", Json.text(binding, "metadata", "resourceVersion"));
        Json.ensureObject(bound, "spec").put("nodeName", Json.text(binding, "target", "name"));
        copy("annotations", binding, bound);
        copy("labels", binding, bound);
        markScheduled(bound);
        return bound;
    }

    private static void requireBindable(Target target, ObjectNode pod) {
        if (Meta.deleting(pod)) {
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

    private static ApiException conflict(Target target, String explanation) {
        return ApiException.conflict("", "pods/binding", target.name(), explanation);
    }

    /** Upstream copies labels, too, since v1.35 (KEP-4742). */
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
        scheduled.remove(List.of("reason", "message"));
        scheduled
                .put("type", "PodScheduled")
                .put("status", "True")
                .putNull("lastProbeTime")
                .put("lastTransitionTime", Meta.format(clock.instant()));
    }

    private static ObjectNode success() {
        ObjectNode status = Json.object();
        status.put("kind", "Status").put("apiVersion", "v1").putObject("metadata");
        return status.put("status", "Success").put("code", 201);
    }
}
