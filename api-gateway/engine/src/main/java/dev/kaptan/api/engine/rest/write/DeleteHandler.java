package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.endpoints.audit.AuditAnnotations;
import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.rest.write.ObjectDeleter.DeletionResult;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;
import dev.kaptan.plugin.authorization.Authorizer;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.stream.Stream;

/** Serves delete requests for a single object. */
public final class DeleteHandler {

    private final ObjectDeleter deletion;
    private final ResponseEncoder encoder;
    private final KubernetesRelease release;
    private final Authorizer authorizer;

    public DeleteHandler(
            ObjectDeleter deletion,
            ResponseEncoder encoder,
            KubernetesRelease release,
            Authorizer authorizer) {
        this.authorizer = authorizer;
        this.release = release;
        this.deletion = deletion;
        this.encoder = encoder;
    }

    public ApiResponse serve(ServedResource resource, ApiRequest request) {
        OutputFormat format = OutputFormat.negotiate(resource.kind(), request);
        DeletionOptions options = DeletionOptions.of(request, release);
        WriteTarget target = WriteTarget.of(resource, request);
        if (options.unsafe()) {
            authorizeUnsafe(target);
        }
        return switch (deletion.delete(target, options)) {
            case DeletionResult.Removed(ObjectNode last, List<String> warnings) ->
                    gone(resource, last, format, withDefaults(resource, options, warnings));
            case DeletionResult.MarkedForDeletion(ObjectNode object, List<String> warnings) ->
                    encoder.object(
                            marked(options),
                            resource.kind(),
                            object,
                            format,
                            withDefaults(resource, options, warnings));
        };
    }

    private void authorizeUnsafe(WriteTarget target) {
        AuditAnnotations.add("apiserver.k8s.io/unsafe-delete-ignore-read-error", "");
        String verb = "unsafe-delete-ignore-read-errors";
        var decision = authorizer.authorize(target.user(), target.access(verb));
        if (!(decision instanceof Authorizer.Decision.Allowed)) {
            var kind = target.resource().kind();
            throw ApiException.forbidden(
                    kind.group(),
                    kind.plural(),
                    target.name(),
                    "not permitted to do \"%s\", reason: %s".formatted(verb, decision.reason()));
        }
    }

    private static List<String> withDefaults(
            ServedResource resource, DeletionOptions options, List<String> warnings) {
        return Stream.concat(options.warnings(resource.kind()).stream(), warnings.stream())
                .toList();
    }

    private static int marked(DeletionOptions options) {
        return Boolean.FALSE.equals(options.orphanDependents()) ? 202 : 200;
    }

    private ApiResponse gone(
            ServedResource resource, ObjectNode last, OutputFormat format, List<String> warnings) {
        var kind = resource.kind();
        if (kind.returnsDeletedObject()) {
            return encoder.object(200, kind, last, format, warnings);
        }
        Status status =
                Status.success(
                        kind.group(),
                        kind.plural(),
                        MetadataFields.name(last),
                        MetadataFields.uid(last));
        return ResponseEncoder.tree(status.code(), status.toJson(), format, warnings);
    }
}
