package dev.kaptan.api.engine.rest.subresource;

import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.rest.write.RequestBodyDecoder;
import dev.kaptan.api.engine.rest.write.UpdateFunction;
import dev.kaptan.api.engine.rest.write.WritePipeline;
import dev.kaptan.api.engine.rest.write.WriteResult;
import dev.kaptan.api.engine.rest.write.WriteScope;
import dev.kaptan.api.engine.rest.write.WriteTarget;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Serves {@code namespaces/finalize}, which updates {@code spec.finalizers}. A terminating
 * Namespace is removed once none remain.
 */
public final class FinalizeSubresource {

    private final WritePipeline pipeline;
    private final ResponseEncoder encoder;

    public FinalizeSubresource(WritePipeline pipeline, ResponseEncoder encoder) {
        this.pipeline = pipeline;
        this.encoder = encoder;
    }

    public ApiResponse serve(ServedResource namespaces, ApiRequest request) {
        OutputFormat format = OutputFormat.negotiate(namespaces.kind(), request);
        ObjectNode body = RequestBodyDecoder.object(namespaces.kind(), request).object();
        WriteTarget target = WriteTarget.of(namespaces, request);
        RequestBodyDecoder.requireName(body, target);
        WriteResult updated =
                pipeline.write(
                        target,
                        WriteScope.SUBRESOURCE,
                        UpdateFunction.ofExisting(target, old -> body.deepCopy()));
        return encoder.object(200, namespaces.kind(), updated.object(), format, List.of());
    }
}
