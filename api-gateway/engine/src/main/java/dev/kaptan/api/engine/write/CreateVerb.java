package dev.kaptan.api.engine.write;

import dev.kaptan.api.engine.output.OutputFormat;
import dev.kaptan.api.engine.output.ResponseEncoder;
import dev.kaptan.api.engine.request.ApiRequest;
import dev.kaptan.api.engine.request.ApiResponse;
import dev.kaptan.api.engine.resource.Resource;

import java.util.ArrayList;

/** POST to a collection. */
public final class CreateVerb {

    private final WritePipeline pipeline;
    private final ResponseEncoder encoder;

    public CreateVerb(WritePipeline pipeline, ResponseEncoder encoder) {
        this.pipeline = pipeline;
        this.encoder = encoder;
    }

    public ApiResponse serve(Resource resource, ApiRequest request) {
        OutputFormat format = OutputFormat.negotiate(resource.kind(), request);
        var kind = resource.kind();
        Target target = Target.of(resource, request);
        var decoded = Bodies.object(kind, request);
        Bodies.alignNamespace(decoded.object(), target);
        WriteResult created = pipeline.create(target, decoded.object());
        var warnings = new ArrayList<>(decoded.warnings());
        warnings.addAll(created.warnings());
        return encoder.object(201, kind, created.object(), format, warnings);
    }
}
