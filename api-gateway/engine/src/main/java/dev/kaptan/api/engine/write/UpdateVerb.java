package dev.kaptan.api.engine.write;

import dev.kaptan.api.engine.object.Meta;
import dev.kaptan.api.engine.object.ObjectBytes;
import dev.kaptan.api.engine.output.OutputFormat;
import dev.kaptan.api.engine.output.ResponseEncoder;
import dev.kaptan.api.engine.request.ApiRequest;
import dev.kaptan.api.engine.request.ApiResponse;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.model.decode.ObjectDecoder.Decoded;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;

/** PUT of an object or of its status. */
public final class UpdateVerb {

    private final WritePipeline pipeline;
    private final ResponseEncoder encoder;

    public UpdateVerb(WritePipeline pipeline, ResponseEncoder encoder) {
        this.pipeline = pipeline;
        this.encoder = encoder;
    }

    public ApiResponse serve(Resource resource, ApiRequest request, Part part) {
        OutputFormat format = OutputFormat.negotiate(resource.kind(), request);
        Target target = Target.of(resource, request);
        Decoded decoded = Bodies.object(resource.kind(), request);
        ObjectNode body = decoded.object();
        Bodies.alignNamespace(body, target);
        Bodies.alignName(body, target);
        boolean creates = part == Part.MAIN && mayCreate(resource, body);
        WriteResult result =
                pipeline.write(
                        target,
                        part,
                        old -> {
                            if (old == null && !creates) {
                                throw target.notFound();
                            }
                            return body.deepCopy();
                        });
        var warnings = new ArrayList<>(decoded.warnings());
        warnings.addAll(result.warnings());
        return encoder.object(result.code(), resource.kind(), result.object(), format, warnings);
    }

    /** A request with a resourceVersion or uid refers to an existing object. */
    private static boolean mayCreate(Resource resource, ObjectNode body) {
        return resource.kind().strategy().createsOnUpdate()
                && ObjectBytes.revisionOf(body) == 0
                && Meta.uid(body).isEmpty();
    }
}
