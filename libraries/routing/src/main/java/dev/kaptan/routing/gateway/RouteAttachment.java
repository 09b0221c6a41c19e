package dev.kaptan.routing.gateway;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.ParentReference;

import java.util.List;

/** The result of attaching a route to a Gateway through a parent reference. */
public sealed interface RouteAttachment {

    /** At least one listener accepts the route. */
    record Attached(List<ListenerHostnames> listeners) implements RouteAttachment {
        public Attached {
            listeners = List.copyOf(listeners);
        }
    }

    /** No listener accepts the route. */
    record Rejected(GatewayProblem problem) implements RouteAttachment {}

    /**
     * The hostnames for which a listener accepts a route.
     *
     * @param names exact or wildcard hostnames, or {@link HostnameMatcher#ANY}
     */
    record ListenerHostnames(ResolvedListener listener, List<String> names) {
        public ListenerHostnames {
            names = List.copyOf(names);
        }
    }

    /**
     * Determines which listeners of a Gateway accept a route.
     *
     * @param parent the route's reference to the Gateway or to one of its ListenerSets
     */
    static RouteAttachment of(
            GatewayRoute route,
            ParentReference parent,
            ResolvedGateway gateway,
            GatewayReferenceResolver references) {
        var named =
                gateway.listenersOf(ListenerOwner.of(route, parent)).stream()
                        .filter(each -> selects(parent, each))
                        .toList();
        if (named.isEmpty()) {
            return rejected(
                    "NoMatchingParent",
                    "the parent has no such listener, or its Gateway does not allow it");
        }

        var namespace = route.namespace();
        var allowing =
                named.stream()
                        .filter(each ->
                                each.accepts(route.kind())
                                        && each.allowsRoutesFrom(namespace, references))
                        .toList();
        if (allowing.isEmpty()) {
            return rejected(
                    "NotAllowedByListeners",
                    "no listener allows %ss from namespace %s"
                            .formatted(route.kind().kind(), namespace));
        }
        var hosts =
                allowing.stream()
                        .map(each ->
                                new ListenerHostnames(
                                        each,
                                        HostnameMatcher.intersect(each.host(), route.hostnames())))
                        .filter(each -> !each.names().isEmpty())
                        .toList();
        return hosts.isEmpty()
                ? rejected(
                        "NoMatchingListenerHostname",
                        "no listener matches the hostnames of the route")
                : new Attached(hosts);
    }

    /** Returns whether a reference to its owner includes a listener. */
    static boolean selects(ParentReference parent, ResolvedListener listener) {
        var section = parent.getSectionName();
        var port = parent.getPort();
        return (section == null || section.equals(listener.listener().getName()))
                && (port == null || port.equals(listener.listener().getPort()));
    }

    private static Rejected rejected(String reason, String message) {
        return new Rejected(new GatewayProblem(reason, message));
    }
}
