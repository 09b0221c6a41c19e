package dev.kaptan.api.engine.rest.subresource;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.model.kind.Subresource;
import dev.kaptan.api.model.status.ApiException;

/**
 * Dispatches requests for all subresources except status, which the main resource's handlers serve.
 */
public record SubresourceDispatcher(
        ScaleSubresource scale,
        BindingSubresource binding,
        EvictionSubresource eviction,
        FinalizeSubresource finalizing,
        TokenSubresource token,
        ConnectAdmission connections,
        PodStreamResolver streams,
        ProxySubresource proxy) {

    /** Serves a request whose subresource and verb the kind is known to support. */
    public ApiResponse serve(ServedResource resource, Subresource subresource, ApiRequest request) {
        if (subresource.scale() != null) {
            return scale.serve(resource, subresource.scale(), request);
        }
        return switch (resource.kind().plural() + "/" + subresource.name()) {
            case "pods/binding" -> binding.serve(request);
            case "pods/eviction" -> eviction.serve(resource, request);
            case "namespaces/finalize" -> finalizing.serve(resource, request);
            case "serviceaccounts/token" -> token.serve(resource, request);
            case "pods/log" -> streams.log(resource, request);
            case "pods/exec", "pods/attach", "pods/portforward" -> {
                var admitted = connections.admit(resource, subresource, request);
                yield streams.open(resource, subresource.name(), admitted);
            }
            case "pods/proxy", "services/proxy", "nodes/proxy" -> {
                yield proxy.serve(resource, connections.admit(resource, subresource, request));
            }
            default ->
                    throw ApiException.notImplemented(
                            "%s/%s is not served by this version of Kaptan"
                                    .formatted(resource.kind().plural(), subresource.name()));
        };
    }

    /** Serves a POST to {@code bindings}, the legacy form of {@code pods/binding}. */
    public ApiResponse serveBinding(ApiRequest request) {
        return binding.serve(request);
    }
}
