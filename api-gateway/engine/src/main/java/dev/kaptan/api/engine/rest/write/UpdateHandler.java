package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.engine.storage.object.StoredJsonCodec;
import dev.kaptan.api.model.decode.ObjectDecoder.DecodedObject;

import tools.jackson.databind.node.ObjectNode;

/** Serves update requests (PUT) for an object or its status. */
public final class UpdateHandler {

    private final WritePipeline pipeline;
    private final ResponseEncoder encoder;

    public UpdateHandler(WritePipeline pipeline, ResponseEncoder encoder) {
        this.pipeline = pipeline;
        this.encoder = encoder;
    }

    public ApiResponse serve(ServedResource resource, ApiRequest request, WriteScope writeScope) {
        OutputFormat format = OutputFormat.negotiate(resource.kind(), request);
        WriteTarget target = WriteTarget.of(resource, request);
        DecodedObject decoded = RequestBodyDecoder.object(resource.kind(), request);
        ObjectNode body = decoded.object();
        RequestBodyDecoder.alignNamespace(body, target);
        RequestBodyDecoder.requireName(body, target);
        boolean creates = writeScope == WriteScope.MAIN && mayCreate(resource, body);
        UpdateFunction replacement =
                old -> {
                    if (old == null && !creates) {
                        throw target.notFound();
                    }
                    return body.deepCopy();
                };
        WriteResult result =
                WriteResult.afterWarnings(
                        decoded.warnings(), () -> pipeline.write(target, writeScope, replacement));
        return encoder.object(
                result.code(), resource.kind(), result.object(), format, result.warnings());
    }

    /**
     * Returns whether the PUT may create the object: the kind allows it, and the body has no
     * resourceVersion or UID.
     */
    private static boolean mayCreate(ServedResource resource, ObjectNode body) {
        return resource.kind().strategy().allowsCreateOnUpdate()
                && StoredJsonCodec.revisionOf(body) == 0
                && MetadataFields.uid(body).isEmpty();
    }
}
