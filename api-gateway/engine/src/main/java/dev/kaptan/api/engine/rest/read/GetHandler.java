package dev.kaptan.api.engine.rest.read;

import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

/**
 * Serves get requests: the latest state, or one at least as new as the given {@code
 * resourceVersion}.
 */
public final class GetHandler {

    private final ResponseEncoder encoder;

    public GetHandler(ResponseEncoder encoder) {
        this.encoder = encoder;
    }

    public ApiResponse serve(ServedResource resource, ApiRequest request) {
        OutputFormat format = OutputFormat.negotiate(resource.kind(), request);
        var info = request.info();
        String key = resource.key(info.namespace(), info.name());
        byte[] json = json(resource, key, request.query().first("resourceVersion"));
        if (json == null) {
            var kind = resource.kind();
            throw ApiException.notFound(kind.group(), kind.plural(), info.name());
        }
        return encoder.object(resource.kind(), json, format);
    }

    private static byte @Nullable [] json(ServedResource resource, String key, String revision) {
        if (revision.isEmpty()) {
            return resource.json(key);
        }
        CachedObject object = resource.cache().notOlderThan(Math.max(1, number(revision))).get(key);
        return object == null ? null : resource.served(object).json().bytes();
    }

    private static long number(String revision) {
        try {
            return Long.parseLong(revision);
        } catch (NumberFormatException e) {
            throw ApiException.badRequest("resourceVersion: Invalid value: \"" + revision + "\"");
        }
    }
}
