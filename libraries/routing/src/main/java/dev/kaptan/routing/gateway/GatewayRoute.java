package dev.kaptan.routing.gateway;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.client.meta.ObjectClaims;
import dev.kaptan.helpers.net.AddressClaims;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.BackendRef;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GRPCRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GRPCRouteBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GRPCRouteStatus;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteRule;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteRuleBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteStatus;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ParentReference;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.RouteParentStatus;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.TCPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.TCPRouteBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.TCPRouteStatus;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.TLSRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.TLSRouteBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.TLSRouteStatus;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.UDPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.UDPRouteBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.UDPRouteStatus;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;

/**
 * A route of any kind. The rules of all other kinds are expressed as those of an HTTPRoute, so that
 * all kinds share their validation and status.
 *
 * @param parents the entries of {@code status.parents}
 */
public record GatewayRoute(
        RouteKind kind,
        HasMetadata object,
        List<ParentReference> parentRefs,
        List<String> hostnames,
        List<HTTPRouteRule> rules,
        List<RouteParentStatus> parents) {

    /**
     * The path type for a gRPC method of any service. Its value is the last segment of the path.
     */
    public static final String METHOD_OF_ANY_SERVICE = "GRPCMethod";

    /** Orders objects oldest first, because the oldest wins a conflict. */
    public static final Comparator<HasMetadata> BY_AGE =
            Comparator.<HasMetadata, String>comparing(
                            each -> String.valueOf(each.getMetadata().getCreationTimestamp()))
                    .thenComparing(each -> ObjectKey.of(each).toString());

    public static GatewayRoute of(HTTPRoute route) {
        var spec = route.getSpec();
        return new GatewayRoute(
                RouteKind.HTTP,
                route,
                spec.getParentRefs(),
                spec.getHostnames(),
                spec.getRules(),
                route.getStatus() == null ? List.of() : route.getStatus().getParents());
    }

    public static GatewayRoute of(GRPCRoute route) {
        var spec = route.getSpec();
        return new GatewayRoute(
                RouteKind.GRPC,
                route,
                spec.getParentRefs(),
                spec.getHostnames(),
                spec.getRules().stream().map(GrpcRuleConverter::convert).toList(),
                route.getStatus() == null ? List.of() : route.getStatus().getParents());
    }

    public static GatewayRoute of(TLSRoute route) {
        var spec = route.getSpec();
        return new GatewayRoute(
                RouteKind.TLS,
                route,
                spec.getParentRefs(),
                spec.getHostnames(),
                spec.getRules().stream().map(rule -> ruleOf(rule.getBackendRefs())).toList(),
                route.getStatus() == null ? List.of() : route.getStatus().getParents());
    }

    public static GatewayRoute of(TCPRoute route) {
        var spec = route.getSpec();
        return new GatewayRoute(
                RouteKind.TCP,
                route,
                spec.getParentRefs(),
                List.of(),
                spec.getRules().stream().map(rule -> ruleOf(rule.getBackendRefs())).toList(),
                route.getStatus() == null ? List.of() : route.getStatus().getParents());
    }

    public static GatewayRoute of(UDPRoute route) {
        var spec = route.getSpec();
        return new GatewayRoute(
                RouteKind.UDP,
                route,
                spec.getParentRefs(),
                List.of(),
                spec.getRules().stream().map(rule -> ruleOf(rule.getBackendRefs())).toList(),
                route.getStatus() == null ? List.of() : route.getStatus().getParents());
    }

    private static HTTPRouteRule ruleOf(List<BackendRef> backends) {
        var converted = new HTTPRouteRuleBuilder();
        for (var backend : backends) {
            converted
                    .addNewBackendRef()
                    .withGroup(backend.getGroup())
                    .withKind(backend.getKind())
                    .withNamespace(backend.getNamespace())
                    .withName(backend.getName())
                    .withPort(backend.getPort())
                    .withWeight(backend.getWeight())
                    .endBackendRef();
        }
        return converted.build();
    }

    /**
     * Returns since when the route has claimed each hostname on a listener that accepts it.
     *
     * @return API timestamps by the hostnames of {@link RouteAttachment.ListenerHostnames}
     */
    public Map<String, String> claimsOn(ResolvedListener listener) {
        var claims = ObjectClaims.of(object);
        var section =
                parentRefs.stream()
                        .filter(each ->
                                listener.owner().equals(ListenerOwner.of(this, each))
                                        && RouteAttachment.selects(each, listener))
                        .map(each ->
                                AddressClaims.section(
                                        listener.owner().claim(),
                                        requireNonNullElse(each.getSectionName(), ""),
                                        requireNonNullElse(each.getPort(), 0)))
                        .min(Comparator.comparing(key -> claims.since(key)))
                        .orElse("");
        var times = new HashMap<String, String>();
        for (var host : hostnames.isEmpty() ? List.of(HostnameMatcher.ANY) : hostnames) {
            var since = claims.since(section, AddressClaims.host(host));
            HostnameMatcher.intersect(listener.host(), List.of(host))
                    .forEach(name ->
                            times.merge(
                                    name, since, BinaryOperator.minBy(Comparator.naturalOrder())));
        }
        return times;
    }

    public String namespace() {
        return object.getMetadata().getNamespace();
    }

    /**
     * Returns a copy of the object with another status. Without entries it has no status, because
     * the client would omit an empty list, which the API rejects.
     */
    public HasMetadata withParents(List<RouteParentStatus> entries) {
        boolean none = entries.isEmpty();
        return switch (kind) {
            case HTTP ->
                    new HTTPRouteBuilder((HTTPRoute) object)
                            .withStatus(none ? null : new HTTPRouteStatus(entries))
                            .build();
            case GRPC ->
                    new GRPCRouteBuilder((GRPCRoute) object)
                            .withStatus(none ? null : new GRPCRouteStatus(entries))
                            .build();
            case TLS ->
                    new TLSRouteBuilder((TLSRoute) object)
                            .withStatus(none ? null : new TLSRouteStatus(entries))
                            .build();
            case TCP ->
                    new TCPRouteBuilder((TCPRoute) object)
                            .withStatus(none ? null : new TCPRouteStatus(entries))
                            .build();
            case UDP ->
                    new UDPRouteBuilder((UDPRoute) object)
                            .withStatus(none ? null : new UDPRouteStatus(entries))
                            .build();
        };
    }
}
