package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.rest.read.ListOptions;
import dev.kaptan.api.engine.storage.cache.CacheSnapshot;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.node.ObjectNode;

/**
 * Serves deletecollection requests: deletes every object that a list with the same parameters
 * returns.
 */
public final class DeleteCollectionHandler {

    private final ObjectDeleter deletion;
    private final ResponseEncoder encoder;
    private final KubernetesRelease release;

    public DeleteCollectionHandler(
            ObjectDeleter deletion, ResponseEncoder encoder, KubernetesRelease release) {
        this.release = release;
        this.deletion = deletion;
        this.encoder = encoder;
    }

    public ApiResponse serve(ServedResource resource, ApiRequest request) {
        OutputFormat format = OutputFormat.negotiate(resource.kind(), request);
        DeletionOptions options = DeletionOptions.of(request, release);
        ListOptions listed = ListOptions.forList(resource, request.info(), request.query());
        WriteTarget target = WriteTarget.of(resource, request);
        CacheSnapshot state = resource.cache().consistent();
        String warning = resource.checkUndecryptable(listed.selection());
        var page = state.list(listed.selection(), "", listed.limit());
        page.objects().forEach(object -> delete(target, object.key(), options));
        if (warning != null && listed.selection().everything() && page.next() == null) {
            resource.cache()
                    .undecryptable()
                    .keysIn(listed.selection())
                    .forEach(key -> delete(target, key, options));
        }
        ObjectNode metadata = Json.object();
        metadata.put("resourceVersion", Long.toString(state.revision()));
        var list = encoder.list(resource.kind(), resource.served(page.objects()), metadata, format);
        return new ApiResponse.Document(
                list.code(),
                list.contentType(),
                list.content(),
                options.warnings(resource.kind()),
                list.headers());
    }

    /** Deletes one listed object, unless it has been deleted in the meantime. */
    private void delete(WriteTarget target, String key, DeletionOptions options) {
        String[] place = key.split("/");
        String name = place[place.length - 1];
        String namespace = target.resource().kind().namespaced() ? place[place.length - 2] : "";
        var one =
                new WriteTarget(
                        target.resource(),
                        "",
                        namespace,
                        name,
                        target.user(),
                        target.manager(),
                        target.dryRun());
        try {
            deletion.delete(one, options);
        } catch (ApiException e) {
            if (!e.reason().equals("NotFound")) {
                throw e;
            }
        }
    }
}
