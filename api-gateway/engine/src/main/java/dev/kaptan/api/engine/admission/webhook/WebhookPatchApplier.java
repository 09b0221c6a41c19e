package dev.kaptan.api.engine.admission.webhook;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.match.AdmissionMatchContext;
import dev.kaptan.api.engine.admission.mutation.MutationApplier;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.model.decode.FieldValidation;
import dev.kaptan.api.model.decode.ObjectDecoder;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.patch.JsonPatch;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Applies a webhook's JSON Patch to the object under admission. */
final class WebhookPatchApplier {

    private WebhookPatchApplier() {}

    /**
     * Applies a patch to the request's object.
     *
     * @param version the resource in the API version that the patch refers to
     * @return whether the object changed
     * @throws ApiException InternalError if the patch cannot be applied or the result is not a
     *     valid object of the kind
     */
    static boolean apply(
            JsonNode patch,
            AdmissionWebhook hook,
            AdmissionMatchContext matchContext,
            ServedResource version) {
        AdmissionAttributes request = matchContext.request();
        ObjectNode before = matchContext.object(version);
        if (before == null || request.object() == null) {
            throw ApiException.internalError(
                    new IllegalStateException(
                            "admission webhook \"%s\" attempted to modify the object, which is not supported for this operation"
                                    .formatted(hook.name())));
        }
        if (request.operation() == Operation.CONNECT) {
            return change(request.object(), patch);
        }
        return MutationApplier.replace(
                patched(before, patch, matchContext.kind(version)), matchContext, version);
    }

    /** Patches connect options, such as PodExecOptions, and returns whether they changed. */
    private static boolean change(ObjectNode options, JsonNode patch) {
        ObjectNode changed = patched(options, patch);
        boolean differs = !changed.equals(options);
        options.removeAll();
        options.setAll(changed);
        return differs;
    }

    private static ObjectNode patched(ObjectNode before, JsonNode patch, Kind kind) {
        ObjectNode result = patched(before, patch);
        try {
            return ObjectDecoder.check(kind, result, FieldValidation.of("Ignore")).object();
        } catch (ApiException e) {
            throw ApiException.internalError(e);
        }
    }

    private static ObjectNode patched(ObjectNode before, JsonNode patch) {
        try {
            if (JsonPatch.apply(before, patch) instanceof ObjectNode result) {
                return result;
            }
            throw new IllegalStateException("the patch result is not an object");
        } catch (ApiException | IllegalStateException e) {
            throw ApiException.internalError(e);
        }
    }
}
