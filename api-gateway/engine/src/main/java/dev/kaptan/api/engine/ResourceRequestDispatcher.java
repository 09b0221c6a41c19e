package dev.kaptan.api.engine;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.extension.metrics.MetricsApi;
import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.rest.componentstatus.ComponentStatusHandler;
import dev.kaptan.api.engine.rest.read.GetHandler;
import dev.kaptan.api.engine.rest.read.ListHandler;
import dev.kaptan.api.engine.rest.read.WatchHandler;
import dev.kaptan.api.engine.rest.review.ReviewHandler;
import dev.kaptan.api.engine.rest.subresource.SubresourceDispatcher;
import dev.kaptan.api.engine.rest.write.CreateHandler;
import dev.kaptan.api.engine.rest.write.DeleteCollectionHandler;
import dev.kaptan.api.engine.rest.write.DeleteHandler;
import dev.kaptan.api.engine.rest.write.PatchHandler;
import dev.kaptan.api.engine.rest.write.UpdateHandler;
import dev.kaptan.api.engine.rest.write.WriteScope;
import dev.kaptan.api.model.kind.Subresource;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authorization.RequestInfo;

import java.util.List;
import java.util.Objects;

/** Dispatches a resource request to the handler for its verb. */
record ResourceRequestDispatcher(
        ResourceRegistry registry,
        GetHandler get,
        ListHandler list,
        WatchHandler watch,
        CreateHandler create,
        UpdateHandler update,
        PatchHandler patch,
        DeleteHandler delete,
        DeleteCollectionHandler deleteCollection,
        SubresourceDispatcher subresources,
        ReviewHandler reviews,
        MetricsApi metrics,
        ComponentStatusHandler components) {

    ApiResponse serve(ApiRequest request) {
        RequestInfo info = request.info();
        ServedResource resource =
                registry.current().require(info.apiGroup(), info.apiVersion(), info.resource());
        ResourceRoutes.require(resource.kind(), request);
        String deprecation = resource.kind().strategy().deprecationWarning();
        if (deprecation.isEmpty()) {
            return serve(resource, request);
        }
        try {
            return serve(resource, request).warning(deprecation);
        } catch (ApiException e) {
            throw e.afterWarnings(List.of(deprecation));
        }
    }

    private ApiResponse serve(ServedResource resource, ApiRequest request) {
        RequestInfo info = request.info();
        if (!info.subresource().isEmpty()) {
            return subresource(resource, request);
        }
        if (ReviewHandler.handles(resource.kind())) {
            return reviews.serve(resource, request);
        }
        if (MetricsApi.handles(resource.kind())) {
            return metrics.serve(resource, request);
        }
        if (ComponentStatusHandler.handles(resource.kind())) {
            return components.serve(resource.kind(), request);
        }
        if (resource.kind().storagePath().isEmpty()) {
            return subresources.serveBinding(request);
        }
        return object(resource, request);
    }

    private ApiResponse object(ServedResource resource, ApiRequest request) {
        return switch (request.info().verb()) {
            case "get", "list", "watch" -> read(resource, request);
            case "create" -> create.serve(resource, request);
            case "update" -> update.serve(resource, request, WriteScope.MAIN);
            case "patch" -> patch.serve(resource, request, WriteScope.MAIN);
            case "delete" -> delete.serve(resource, request);
            case "deletecollection" -> deleteCollection.serve(resource, request);
            default -> throw ApiException.methodNotAllowed();
        };
    }

    /** Serves a get, list or watch. Retries once if it failed because the CRD changed. */
    private ApiResponse read(ServedResource resource, ApiRequest request) {
        try {
            return readOnce(resource, request);
        } catch (ApiException e) {
            if (!resource.isRetired()) {
                throw e;
            }
            RequestInfo info = request.info();
            return readOnce(
                    registry.current().require(info.apiGroup(), info.apiVersion(), info.resource()),
                    request);
        }
    }

    private ApiResponse readOnce(ServedResource resource, ApiRequest request) {
        return switch (request.info().verb()) {
            case "get" -> get.serve(resource, request);
            case "list" -> list.serve(resource, request);
            default -> watch.serve(resource, request);
        };
    }

    private ApiResponse subresource(ServedResource resource, ApiRequest request) {
        Subresource subresource =
                Objects.requireNonNull(resource.kind().subresource(request.info().subresource()));
        if (subresource.name().equals("status")) {
            return part(resource, request, WriteScope.STATUS);
        }
        return resource.kind().strategy().subresourceStrategy(subresource.name()) == null
                ? subresources.serve(resource, subresource, request)
                : part(resource, request, WriteScope.SUBRESOURCE);
    }

    /** Serves a subresource that reads and writes the whole object, such as {@code status}. */
    private ApiResponse part(ServedResource resource, ApiRequest request, WriteScope writeScope) {
        return switch (request.info().verb()) {
            case "get" -> get.serve(resource, request);
            case "update" -> update.serve(resource, request, writeScope);
            case "patch" -> patch.serve(resource, request, writeScope);
            default -> throw ApiException.methodNotAllowed();
        };
    }
}
