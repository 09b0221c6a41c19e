package dev.kaptan.api.engine.subresource;

import dev.kaptan.api.engine.admission.AdmissionChain;
import dev.kaptan.api.engine.object.Meta;
import dev.kaptan.api.engine.output.OutputFormat;
import dev.kaptan.api.engine.output.ResponseEncoder;
import dev.kaptan.api.engine.request.ApiRequest;
import dev.kaptan.api.engine.request.ApiResponse;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.resource.Resources;
import dev.kaptan.api.engine.resource.Stored;
import dev.kaptan.api.engine.resource.Written;
import dev.kaptan.api.engine.write.AdmissionView;
import dev.kaptan.api.engine.write.Bodies;
import dev.kaptan.api.engine.write.DeletionOptions;
import dev.kaptan.api.engine.write.ObjectDeletion;
import dev.kaptan.api.engine.write.Target;
import dev.kaptan.api.model.decode.ObjectDecoder.Decoded;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.List;
import java.util.Objects;

/** {@code pods/eviction}: a deletion that asks the Pod's disruption budget first. */
public final class EvictionSubresource {

    /** The fabric8 client sends it without asking what there is. */
    private static final String FORMER_VERSION = "policy/v1beta1";

    private final Kind evictionKind;
    private final BodyAdmission admission;
    private final ObjectDeletion deletion;
    private final DisruptionBudgets budgets;
    private final Clock clock;

    public EvictionSubresource(
            Resources resources, AdmissionChain admission, ObjectDeletion deletion, Clock clock) {
        this.evictionKind =
                Objects.requireNonNull(resources.kinds().byKind("policy", "v1", "Eviction"));
        this.admission = new BodyAdmission(admission);
        this.deletion = deletion;
        this.budgets = new DisruptionBudgets(resources, clock);
        this.clock = clock;
    }

    public ApiResponse serve(Resource pods, ApiRequest request) {
        OutputFormat format = OutputFormat.negotiateObject(request);
        Decoded body = Bodies.object(evictionKind, FORMER_VERSION, request);
        Target target = Target.of(pods, request);
        if (Meta.name(body.object()).isEmpty()) {
            Meta.of(body.object()).put("name", target.name());
        }
        List<String> warnings = admission.admit(target, body, made -> prepare(target, made));
        evict(target, DeletionOptions.of(body.object().path("deleteOptions"), target.dryRun()));
        ObjectNode status = Json.object();
        status.put("kind", "Status").put("apiVersion", "v1").putObject("metadata");
        status.put("status", "Success").put("code", 201);
        return ResponseEncoder.tree(201, status, format, warnings);
    }

    /** Webhooks find a dry run in {@code deleteOptions} too, as with upstream. */
    private static void prepare(Target target, ObjectNode eviction) {
        if (!Meta.name(eviction).equals(target.name())) {
            throw ApiException.badRequest("name in URL does not match name in Eviction object");
        }
        if (target.dryRun() && eviction.path("deleteOptions") instanceof ObjectNode options) {
            options.putArray("dryRun").add("All");
        }
    }

    private void evict(Target target, DeletionOptions options) {
        Stored pod = target.resource().read(target.key());
        if (pod == null) {
            throw target.notFound();
        }
        options.requirePreconditions(target, pod);
        budgets.take(pod.object(), options.dryRun());
        deletion.delete(
                target,
                options.dryRun() ? options : marked(target, pod, options),
                AdmissionView.NOTHING);
    }

    /**
     * Tells in the Pod's conditions that it did not end by itself (KEP-3329). Returns the options
     * for the Pod as it is then.
     */
    private DeletionOptions marked(Target target, Stored pod, DeletionOptions options) {
        Stored old = pod;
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
                    .put("lastTransitionTime", Meta.format(clock.instant()));
            switch (target.resource().write(target.key(), marked, old.revision())) {
                case Written.Done(Stored done) -> {
                    return options.after(done);
                }
                case Written.Conflict(@Nullable Stored current) -> old = current;
            }
        }
        throw target.notFound();
    }
}
