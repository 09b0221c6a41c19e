package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.registry.ServedResource;

/** Serves create requests (POST to a collection). */
public final class CreateHandler {

    private final WritePipeline pipeline;
    private final ResponseEncoder encoder;

    public CreateHandler(WritePipeline pipeline, ResponseEncoder encoder) {
        this.pipeline = pipeline;
        this.encoder = encoder;
    }

    public ApiResponse serve(ServedResource resource, ApiRequest request) {
        OutputFormat format = OutputFormat.negotiate(resource.kind(), request);
        var kind = resource.kind();
        WriteTarget target = WriteTarget.of(resource, request);
        var decoded = RequestBodyDecoder.object(kind, request);
        RequestBodyDecoder.alignNamespace(decoded.object(), target);
        WriteResult created =
                WriteResult.afterWarnings(
                        decoded.warnings(), () -> pipeline.create(target, decoded.object()));
        return encoder.object(201, kind, created.object(), format, created.warnings());
    }
}
