package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.rest.write.ObjectDeleter.DeletionResult;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.status.Status;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.stream.Stream;

/** Serves delete requests for a single object. */
public final class DeleteHandler {

    private final ObjectDeleter deletion;
    private final ResponseEncoder encoder;

    public DeleteHandler(ObjectDeleter deletion, ResponseEncoder encoder) {
        this.deletion = deletion;
        this.encoder = encoder;
    }

    public ApiResponse serve(ServedResource resource, ApiRequest request) {
        OutputFormat format = OutputFormat.negotiate(resource.kind(), request);
        DeletionOptions options = DeletionOptions.of(request);
        WriteTarget target = WriteTarget.of(resource, request);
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
