package dev.kaptan.api.engine.write;

import dev.kaptan.api.engine.object.Meta;
import dev.kaptan.api.engine.output.OutputFormat;
import dev.kaptan.api.engine.output.ResponseEncoder;
import dev.kaptan.api.engine.request.ApiRequest;
import dev.kaptan.api.engine.request.ApiResponse;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.write.ObjectDeletion.Outcome;
import dev.kaptan.api.model.status.Status;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** DELETE of one object. */
public final class DeleteVerb {

    private final ObjectDeletion deletion;
    private final ResponseEncoder encoder;

    public DeleteVerb(ObjectDeletion deletion, ResponseEncoder encoder) {
        this.deletion = deletion;
        this.encoder = encoder;
    }

    public ApiResponse serve(Resource resource, ApiRequest request) {
        OutputFormat format = OutputFormat.negotiate(resource.kind(), request);
        DeletionOptions options = DeletionOptions.of(request);
        Target target = Target.of(resource, request);
        return switch (deletion.delete(target, options)) {
            case Outcome.Gone(ObjectNode last, List<String> warnings) ->
                    gone(resource, last, format, warnings);
            case Outcome.Marked(ObjectNode object, List<String> warnings) ->
                    encoder.object(marked(options), resource.kind(), object, format, warnings);
        };
    }

    private static int marked(DeletionOptions options) {
        return Boolean.FALSE.equals(options.orphanDependents()) ? 202 : 200;
    }

    private ApiResponse gone(
            Resource resource, ObjectNode last, OutputFormat format, List<String> warnings) {
        var kind = resource.kind();
        if (kind.showsDeleted()) {
            return encoder.object(200, kind, last, format, warnings);
        }
        Status status =
                Status.success(kind.group(), kind.plural(), Meta.name(last), Meta.uid(last));
        return ResponseEncoder.tree(status.code(), status.toJson(), format, warnings);
    }
}
