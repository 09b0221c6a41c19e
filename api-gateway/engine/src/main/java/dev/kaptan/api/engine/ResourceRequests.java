package dev.kaptan.api.engine;

import dev.kaptan.api.engine.component.ComponentStatuses;
import dev.kaptan.api.engine.metrics.MetricsApi;
import dev.kaptan.api.engine.read.GetVerb;
import dev.kaptan.api.engine.read.ListVerb;
import dev.kaptan.api.engine.read.WatchVerb;
import dev.kaptan.api.engine.request.ApiRequest;
import dev.kaptan.api.engine.request.ApiResponse;
import dev.kaptan.api.engine.request.RequestInfo;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.resource.ResourceRegistry;
import dev.kaptan.api.engine.review.Reviews;
import dev.kaptan.api.engine.subresource.Subresources;
import dev.kaptan.api.engine.write.CreateVerb;
import dev.kaptan.api.engine.write.DeleteCollectionVerb;
import dev.kaptan.api.engine.write.DeleteVerb;
import dev.kaptan.api.engine.write.Part;
import dev.kaptan.api.engine.write.PatchVerb;
import dev.kaptan.api.engine.write.UpdateVerb;
import dev.kaptan.api.model.kind.Subresource;
import dev.kaptan.api.model.status.ApiException;

import java.util.Objects;

/** Brings a request for a resource to the verb that answers it. */
record ResourceRequests(
        ResourceRegistry registry,
        GetVerb get,
        ListVerb list,
        WatchVerb watch,
        CreateVerb create,
        UpdateVerb update,
        PatchVerb patch,
        DeleteVerb delete,
        DeleteCollectionVerb deleteCollection,
        Subresources subresources,
        Reviews reviews,
        MetricsApi metrics,
        ComponentStatuses components) {

    ApiResponse serve(ApiRequest request) {
        RequestInfo info = request.info();
        Resource resource =
                registry.current().require(info.apiGroup(), info.apiVersion(), info.resource());
        Routes.require(resource.kind(), request);
        String deprecation = resource.kind().strategy().deprecation();
        ApiResponse response = serve(resource, request);
        return deprecation.isEmpty() ? response : response.warning(deprecation);
    }

    private ApiResponse serve(Resource resource, ApiRequest request) {
        RequestInfo info = request.info();
        if (!info.subresource().isEmpty()) {
            return subresource(resource, request);
        }
        if (Reviews.answers(resource.kind())) {
            return reviews.serve(resource, request);
        }
        if (MetricsApi.answers(resource.kind())) {
            return metrics.serve(resource, request);
        }
        if (ComponentStatuses.answers(resource.kind())) {
            return components.serve(resource.kind(), request);
        }
        if (resource.kind().storagePath().isEmpty()) {
            return subresources.serveBinding(request);
        }
        return object(resource, request);
    }

    private ApiResponse object(Resource resource, ApiRequest request) {
        return switch (request.info().verb()) {
            case "get", "list", "watch" -> read(resource, request);
            case "create" -> create.serve(resource, request);
            case "update" -> update.serve(resource, request, Part.MAIN);
            case "patch" -> patch.serve(resource, request, Part.MAIN);
            case "delete" -> delete.serve(resource, request);
            case "deletecollection" -> deleteCollection.serve(resource, request);
            default -> throw ApiException.methodNotAllowed();
        };
    }

    /** A definition that changes while its objects are read makes no request fail. */
    private ApiResponse read(Resource resource, ApiRequest request) {
        try {
            return readOnce(resource, request);
        } catch (ApiException e) {
            if (!resource.retired()) {
                throw e;
            }
            RequestInfo info = request.info();
            return readOnce(
                    registry.current().require(info.apiGroup(), info.apiVersion(), info.resource()),
                    request);
        }
    }

    private ApiResponse readOnce(Resource resource, ApiRequest request) {
        return switch (request.info().verb()) {
            case "get" -> get.serve(resource, request);
            case "list" -> list.serve(resource, request);
            default -> watch.serve(resource, request);
        };
    }

    private ApiResponse subresource(Resource resource, ApiRequest request) {
        Subresource subresource =
                Objects.requireNonNull(resource.kind().subresource(request.info().subresource()));
        if (subresource.name().equals("status")) {
            return part(resource, request, Part.STATUS);
        }
        return resource.kind().strategy().part(subresource.name()) == null
                ? subresources.serve(resource, subresource, request)
                : part(resource, request, Part.SUBRESOURCE);
    }

    /** A subresource that shows the object itself. */
    private ApiResponse part(Resource resource, ApiRequest request, Part part) {
        return switch (request.info().verb()) {
            case "get" -> get.serve(resource, request);
            case "update" -> update.serve(resource, request, part);
            case "patch" -> patch.serve(resource, request, part);
            default -> throw ApiException.methodNotAllowed();
        };
    }
}
