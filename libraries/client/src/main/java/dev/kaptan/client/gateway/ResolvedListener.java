package dev.kaptan.client.gateway;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.meta.LabelSelectors;
import static java.util.Objects.requireNonNullElse;


import io.fabric8.kubernetes.api.model.gatewayapi.v1.Listener;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.RouteGroupKind;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.RouteGroupKindBuilder;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A listener of a Gateway.
 *
 * @param secure whether it speaks TLS
 * @param conflict with another listener of the same port
 * @param refusal why it is not accepted
 * @param unresolved what it refers to in vain
 * @param certificate the Secret that has it, if it may be used; there may be none of that name
 */
public record ResolvedListener(
        Listener listener,
        boolean secure,
        @Nullable GatewayProblem conflict,
        @Nullable GatewayProblem refusal,
        @Nullable GatewayProblem unresolved,
        @Nullable ObjectKey certificate) {

    private static final String ROUTE = "HTTPRoute";

    static ResolvedListener of(
            Listener listener, String namespace, List<Listener> all, GatewayReferenceResolver references) {
        var secret = secret(listener, namespace);
        boolean secure = "HTTPS".equalsIgnoreCase(listener.getProtocol());
        var refusal = refusal(listener, secure);
        var unresolved =
                refusal == null && secure
                        ? certificateProblem(secret, namespace, references)
                        : null;
        return new ResolvedListener(
                listener,
                secure,
                conflict(listener, all),
                refusal,
                unresolved == null ? kindProblem(listener) : unresolved,
                secure && unresolved == null ? secret : null);
    }

    /** The host that it takes requests for, as {@link Hostnames} has them. */
    public String host() {
        return requireNonNullElse(listener.getHostname(), Hostnames.ANY);
    }

    /** Whether a client may mean either of two listeners by TLS of one port. */
    public boolean overlaps(ResolvedListener other) {
        return secure
                && other.secure
                && listener.getPort().equals(other.listener.getPort())
                && Hostnames.overlap(host(), other.host());
    }

    /** Whether it takes requests, once its certificate is there. */
    public boolean served() {
        return conflict == null && refusal == null && (!secure || certificate != null);
    }

    /** The kinds of routes that it takes. */
    public List<RouteGroupKind> kinds() {
        var refused = refusal != null && refusal.reason().equals("UnsupportedProtocol");
        return refused || !takesHttpRoutes()
                ? List.of()
                : List.of(
                        new RouteGroupKindBuilder()
                                .withGroup(GatewayReferenceResolver.GROUP)
                                .withKind(ROUTE)
                                .build());
    }

    /** Whether it takes HTTPRoutes of a namespace. */
    boolean takesFrom(String namespace, String own, GatewayReferenceResolver references) {
        var allowed = listener.getAllowedRoutes();
        var from = allowed == null ? null : allowed.getNamespaces();
        return !kinds().isEmpty()
                && switch (from == null ? "Same" : requireNonNullElse(from.getFrom(), "Same")) {
                    case "All" -> true;
                    case "Same" -> namespace.equals(own);
                    case "Selector" ->
                            refusal == null
                                    && from != null
                                    && LabelSelectors.matches(
                                            from.getSelector(), references.labelsOf(namespace));
                    default -> false;
                };
    }

    private boolean takesHttpRoutes() {
        var kinds = routeKinds(listener);
        return kinds.isEmpty() || kinds.stream().anyMatch(ResolvedListener::isHttpRoute);
    }

    private static List<RouteGroupKind> routeKinds(Listener listener) {
        var allowed = listener.getAllowedRoutes();
        return allowed == null ? List.of() : allowed.getKinds();
    }

    private static boolean isHttpRoute(RouteGroupKind kind) {
        return ROUTE.equals(kind.getKind())
                && GatewayReferenceResolver.GROUP.equals(requireNonNullElse(kind.getGroup(), GatewayReferenceResolver.GROUP));
    }

    private static @Nullable GatewayProblem conflict(Listener listener, List<Listener> all) {
        for (var other : all) {
            if (other == listener || !other.getPort().equals(listener.getPort())) {
                continue;
            }
            if (!other.getProtocol().equalsIgnoreCase(listener.getProtocol())) {
                return new GatewayProblem(
                        "ProtocolConflict",
                        "listener %s has port %d with protocol %s"
                                .formatted(other.getName(), other.getPort(), other.getProtocol()));
            }
            if (requireNonNullElse(other.getHostname(), "")
                    .equals(requireNonNullElse(listener.getHostname(), ""))) {
                return new GatewayProblem(
                        "HostnameConflict",
                        "listener %s has the same port and host".formatted(other.getName()));
            }
        }
        return null;
    }

    private static @Nullable GatewayProblem refusal(Listener listener, boolean secure) {
        if (!secure && !"HTTP".equalsIgnoreCase(listener.getProtocol())) {
            return new GatewayProblem(
                    "UnsupportedProtocol",
                    "protocol %s is not supported, only HTTP and HTTPS"
                            .formatted(listener.getProtocol()));
        }
        var tls = listener.getTls();
        if (tls != null) {
            if (!secure) {
                return GatewayProblem.unsupported("tls without protocol HTTPS");
            }
            if ("Passthrough".equals(tls.getMode())) {
                return GatewayProblem.unsupported("tls.mode Passthrough");
            }
            if (tls.getOptions() != null && !tls.getOptions().isEmpty()) {
                return GatewayProblem.unsupported("tls.options");
            }
            if (tls.getCertificateRefs().size() > 1) {
                return GatewayProblem.unsupported("more than one of tls.certificateRefs");
            }
        }
        return selectorProblem(listener);
    }

    private static @Nullable GatewayProblem selectorProblem(Listener listener) {
        var allowed = listener.getAllowedRoutes();
        var from = allowed == null ? null : allowed.getNamespaces();
        try {
            if (from != null && from.getSelector() != null) {
                var unused = LabelSelectors.matches(from.getSelector(), null);
            }
            return null;
        } catch (IllegalArgumentException e) {
            return new GatewayProblem(GatewayProblem.UNSUPPORTED, String.valueOf(e.getMessage()));
        }
    }

    private static @Nullable ObjectKey secret(Listener listener, String namespace) {
        var tls = listener.getTls();
        if (tls == null || tls.getCertificateRefs().isEmpty()) {
            return null;
        }
        var reference = tls.getCertificateRefs().getFirst();
        boolean secret =
                requireNonNullElse(reference.getGroup(), "").isEmpty()
                        && requireNonNullElse(reference.getKind(), "Secret").equals("Secret");
        return secret
                ? new ObjectKey(
                        requireNonNullElse(reference.getNamespace(), namespace),
                        reference.getName())
                : null;
    }

    private static @Nullable GatewayProblem certificateProblem(
            @Nullable ObjectKey secret, String namespace, GatewayReferenceResolver references) {
        return secret == null
                ? new GatewayProblem("InvalidCertificateRef", "tls.certificateRefs names no Secret")
                : references.refusal("Gateway", namespace, "Secret", secret);
    }

    private static @Nullable GatewayProblem kindProblem(Listener listener) {
        return routeKinds(listener).stream()
                .filter(kind -> !isHttpRoute(kind))
                .findFirst()
                .map(kind ->
                        new GatewayProblem(
                                "InvalidRouteKinds",
                                "routes of kind %s are not supported".formatted(kind.getKind())))
                .orElse(null);
    }
}
