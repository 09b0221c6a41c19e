package dev.kaptan.api.engine.rest.subresource;

import dev.kaptan.api.engine.admission.AdmissionChain;
import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.registry.ConditionalWriteResult;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.rest.write.AdmissionView;
import dev.kaptan.api.engine.rest.write.DeletionOptions;
import dev.kaptan.api.engine.rest.write.ObjectDeleter;
import dev.kaptan.api.engine.rest.write.RequestBodyDecoder;
import dev.kaptan.api.engine.rest.write.WriteTarget;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.decode.ObjectDecoder.DecodedObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.List;
import java.util.Objects;

/** Serves {@code pods/eviction}, which deletes a Pod if its PodDisruptionBudget allows it. */
public final class EvictionSubresource {

    /** The fabric8 client sends this version without checking discovery. */
    private static final String LEGACY_VERSION = "policy/v1beta1";

    private final Kind evictionKind;
    private final SubresourceCreateAdmission admission;
    private final ObjectDeleter deletion;
    private final DisruptionBudgetEnforcer budgets;
    private final Clock clock;

    public EvictionSubresource(
            ServedResources resources,
            AdmissionChain admission,
            ObjectDeleter deletion,
            Clock clock) {
        this.evictionKind =
                Objects.requireNonNull(resources.kinds().byKind("policy", "v1", "Eviction"));
        this.admission = new SubresourceCreateAdmission(admission);
        this.deletion = deletion;
        this.budgets = new DisruptionBudgetEnforcer(resources, clock);
        this.clock = clock;
    }

    public ApiResponse serve(ServedResource pods, ApiRequest request) {
        OutputFormat format = OutputFormat.negotiateObject(request);
        DecodedObject body = RequestBodyDecoder.object(evictionKind, LEGACY_VERSION, request);
        WriteTarget target = WriteTarget.of(pods, request);

        List<String> warnings = admission.admit(target, body, created -> prepare(target, created));
        evict(target, DeletionOptions.of(body.object().path("deleteOptions"), target.dryRun()));
        ObjectNode status = Json.object();
        status.put("kind", "Status").put("apiVersion", "v1").putObject("metadata");
        status.put("status", "Success").put("code", 201);
        return ResponseEncoder.tree(201, status, format, warnings);
    }

    /**
     * Checks the Eviction's name. For a dry run, also sets {@code deleteOptions.dryRun}, so that
     * webhooks see it, as upstream does.
     */
    private static void prepare(WriteTarget target, ObjectNode eviction) {
        if (!MetadataFields.name(eviction).equals(target.name())) {
            throw ApiException.badRequest("name in URL does not match name in Eviction object");
        }
        if (target.dryRun() && eviction.path("deleteOptions") instanceof ObjectNode options) {
            options.putArray("dryRun").add("All");
        }
    }

    private void evict(WriteTarget target, DeletionOptions options) {
        StoredObject pod = target.resource().read(target.key());
        if (pod == null) {
            throw target.notFound();
        }
        options.requirePreconditions(target, pod);
        budgets.checkAndDecrement(pod.object(), options.dryRun());
        deletion.delete(
                target,
                options.dryRun() ? options : addDisruptionCondition(target, pod, options),
                AdmissionView.NOTHING);
    }

    /**
     * Adds the condition that marks the Pod as disrupted (KEP-3329), and returns the delete options
     * for the updated Pod.
     */
    private DeletionOptions addDisruptionCondition(
            WriteTarget target, StoredObject pod, DeletionOptions options) {
        StoredObject old = pod;
        while (old != null) {
            options.requirePreconditions(target, old);
            ObjectNode marked = old.object().deepCopy();
            ArrayNode conditions = Json.ensureObject(marked, "status").withArray("conditions");
            conditions.removeIf(each -> each.path("type").asString("").equals("DisruptionTarget"));
            conditions
                    .addObject()
                    .put("type", "DisruptionTarget")
                    .put("status", "True")
                    .put("reason", "EvictionByEvictionAPI")
                    .put("message", "Eviction API: evicting")
                    .putNull("lastProbeTime")
                    .put("lastTransitionTime", MetadataFields.format(clock.instant()));
            switch (target.resource().write(target.key(), marked, old.revision())) {
                case ConditionalWriteResult.Done(StoredObject done) -> {
                    return options.after(done);
                }
                case ConditionalWriteResult.Conflict(@Nullable StoredObject current) ->
                        old = current;
            }
        }
        throw target.notFound();
    }
}
