package dev.kaptan.client.gateway;

import dev.kaptan.client.cache.ObjectKey;
import static java.util.Objects.requireNonNullElse;


import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ParentReference;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** What becomes of a route's reference to a Gateway. */
public sealed interface RouteAttachment {

    /** One or more listeners take the route. */
    record Attached(List<ListenerHostnames> listeners) implements RouteAttachment {
        public Attached {
            listeners = List.copyOf(listeners);
        }
    }

    /** No listener takes it. */
    record Rejected(GatewayProblem problem) implements RouteAttachment {}

    /**
     * The hosts for which a listener takes a route.
     *
     * @param names as {@link Hostnames} has them
     */
    record ListenerHostnames(ResolvedListener listener, List<String> names) {
        public ListenerHostnames {
            names = List.copyOf(names);
        }
    }

    /** The Gateway that a reference names; null if it names an object of another kind. */
    static @Nullable ObjectKey gatewayOf(HTTPRoute route, ParentReference parent) {
        boolean gateway =
                requireNonNullElse(parent.getGroup(), GatewayReferenceResolver.GROUP).equals(GatewayReferenceResolver.GROUP)
                        && requireNonNullElse(parent.getKind(), "Gateway").equals("Gateway");
        return gateway
                ? new ObjectKey(
                        requireNonNullElse(
                                parent.getNamespace(), route.getMetadata().getNamespace()),
                        parent.getName())
                : null;
    }

    /**
     * @param parent names the Gateway
     */
    static RouteAttachment of(
            HTTPRoute route, ParentReference parent, ResolvedGateway gateway, GatewayReferenceResolver references) {
        var named = gateway.listeners().stream().filter(each -> names(parent, each)).toList();
        if (named.isEmpty()) {
            return refused("NoMatchingParent", "the Gateway has no such listener");
        }
        var own = gateway.gateway().getMetadata().getNamespace();
        var namespace = route.getMetadata().getNamespace();
        var allowing =
                named.stream().filter(each -> each.takesFrom(namespace, own, references)).toList();
        if (allowing.isEmpty()) {
            return refused(
                    "NotAllowedByListeners",
                    "no listener takes HTTPRoutes of namespace %s".formatted(namespace));
        }
        var hosts =
                allowing.stream()
                        .map(each ->
                                new ListenerHostnames(
                                        each,
                                        Hostnames.common(
                                                each.host(), route.getSpec().getHostnames())))
                        .filter(each -> !each.names().isEmpty())
                        .toList();
        return hosts.isEmpty()
                ? refused(
                        "NoMatchingListenerHostname",
                        "no listener takes requests for the hostnames of the route")
                : new Attached(hosts);
    }

    private static boolean names(ParentReference parent, ResolvedListener listener) {
        var section = parent.getSectionName();
        var port = parent.getPort();
        return (section == null || section.equals(listener.listener().getName()))
                && (port == null || port.equals(listener.listener().getPort()));
    }

    private static Rejected refused(String reason, String message) {
        return new Rejected(new GatewayProblem(reason, message));
    }
}
