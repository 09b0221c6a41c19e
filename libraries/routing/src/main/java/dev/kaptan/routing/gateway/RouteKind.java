package dev.kaptan.routing.gateway;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.RouteGroupKind;

/** A kind of route that Kaptan implements. */
public enum RouteKind {
    HTTP("HTTPRoute"),
    GRPC("GRPCRoute"),
    TLS("TLSRoute"),
    TCP("TCPRoute"),
    UDP("UDPRoute");

    private final String kind;

    RouteKind(String kind) {
        this.kind = kind;
    }

    /** Returns the kind's name in the API. */
    public String kind() {
        return kind;
    }

    /** Returns whether the proxy relays the traffic without reading it. */
    public boolean isStream() {
        return this != HTTP && this != GRPC;
    }

    boolean isNamedBy(RouteGroupKind name) {
        return kind.equals(name.getKind())
                && GatewayReferenceResolver.GROUP.equals(
                        requireNonNullElse(name.getGroup(), GatewayReferenceResolver.GROUP));
    }
}
