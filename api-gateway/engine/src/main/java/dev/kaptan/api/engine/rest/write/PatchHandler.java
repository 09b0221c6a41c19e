package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.registry.ServedResource;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.LinkedHashSet;
import java.util.Set;

/** Serves patch requests for an object or its status. */
public final class PatchHandler {

    private final ServerSideApplyHandler applying;
    private final WritePipeline pipeline;
    private final ResponseEncoder encoder;

    public PatchHandler(WritePipeline pipeline, ResponseEncoder encoder, Clock clock) {
        this.applying = new ServerSideApplyHandler(pipeline, encoder, clock);
        this.pipeline = pipeline;
        this.encoder = encoder;
    }

    public ApiResponse serve(ServedResource resource, ApiRequest request, WriteScope writeScope) {
        if (ServerSideApplyHandler.isApplyRequest(request)) {
            return applying.serve(resource, request, writeScope);
        }
        OutputFormat format = OutputFormat.negotiate(resource.kind(), request);
        if (request.query().has("force")) {
            throw FieldManagerName.invalid(
                    request,
                    "force",
                    "FieldValueForbidden",
                    "Forbidden: may not be specified for non-apply patch");
        }
        WriteTarget target = WriteTarget.of(resource, request);
        Patch patch = Patch.of(resource.kind(), request);

        Set<String> warnings = new LinkedHashSet<>();
        var change =
                UpdateFunction.ofExisting(
                        target,
                        old -> {
                            warnings.clear();
                            return patched(target, patch, old, warnings);
                        });
        WriteResult result =
                WriteResult.afterWarnings(
                        warnings, () -> pipeline.write(target, writeScope, change));
        return encoder.object(200, resource.kind(), result.object(), format, result.warnings());
    }

    private static ObjectNode patched(
            WriteTarget target, Patch patch, ObjectNode old, Set<String> warnings) {

        var checked = patch.apply(target.resource().kind(), old);
        warnings.addAll(checked.warnings());
        ObjectNode object = checked.object();
        RequestBodyDecoder.alignNamespace(object, target);
        RequestBodyDecoder.requireName(object, target);
        SystemMetadataGuard.requireUnpatchedUid(target, object, old);
        return object;
    }
}
