package dev.kaptan.routing.gateway;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.Listener;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.RouteGroupKind;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.RouteGroupKindBuilder;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A Gateway listener and its validation results.
 *
 * @param owner the Gateway or ListenerSet that declares it
 * @param secure whether the listener terminates TLS for HTTPS
 * @param conflict its conflict with another listener on the same port
 * @param rejection why it is not accepted
 * @param unresolved why one of its references cannot be resolved
 * @param certificate the certificate Secret, if the reference is permitted; the Secret may not
 *     exist
 */
public record ResolvedListener(
        ListenerOwner owner,
        Listener listener,
        boolean secure,
        @Nullable GatewayProblem conflict,
        @Nullable GatewayProblem rejection,
        @Nullable GatewayProblem unresolved,
        @Nullable ObjectKey certificate) {

    static ResolvedListener of(
            ListenerOwner owner,
            Listener listener,
            @Nullable GatewayProblem conflict,
            GatewayReferenceResolver references) {
        var secret = secret(listener, owner.namespace());
        boolean secure = "HTTPS".equalsIgnoreCase(listener.getProtocol());
        var rejection = rejection(listener, secure);
        var unresolved =
                rejection == null && secure ? certificateProblem(secret, owner, references) : null;
        return new ResolvedListener(
                owner,
                listener,
                secure,
                conflict,
                rejection,
                unresolved == null ? kindProblem(listener) : unresolved,
                secure && unresolved == null ? secret : null);
    }

    /** Returns a name that is unique among the listeners of a Gateway and its ListenerSets. */
    public String id() {
        return owner.isGateway() ? listener.getName() : owner.key() + "/" + listener.getName();
    }

    /** Returns the listener's hostname, or {@link HostnameMatcher#ANY} if it has none. */
    public String host() {
        return requireNonNullElse(listener.getHostname(), HostnameMatcher.ANY);
    }

    /** Returns whether two TLS listeners on the same port have overlapping hostnames. */
    public boolean overlaps(ResolvedListener other) {
        return secure
                && other.secure
                && listener.getPort().equals(other.listener.getPort())
                && HostnameMatcher.overlap(host(), other.host());
    }

    /** Returns whether the listener is valid. Does not check that its certificate Secret exists. */
    public boolean isServed() {
        return conflict == null && rejection == null && (!secure || certificate != null);
    }

    /** Returns the kind of route whose traffic the listener relays unread, or null for HTTP. */
    public @Nullable RouteKind streamKind() {
        return kindsOfProtocol(listener).stream()
                .filter(RouteKind::isStream)
                .findFirst()
                .orElse(null);
    }

    private static boolean isUdp(Listener listener) {
        return "UDP".equalsIgnoreCase(listener.getProtocol());
    }

    private static boolean isPassthrough(Listener listener) {
        return isTls(listener)
                && listener.getTls() != null
                && "Passthrough".equals(listener.getTls().getMode());
    }

    private static boolean isTls(Listener listener) {
        return "TLS".equalsIgnoreCase(listener.getProtocol());
    }

    /** Returns the route kinds that the listener supports. */
    public List<RouteGroupKind> kinds() {
        return Stream.of(RouteKind.values())
                .filter(this::accepts)
                .map(each ->
                        new RouteGroupKindBuilder()
                                .withGroup(GatewayReferenceResolver.GROUP)
                                .withKind(each.kind())
                                .build())
                .toList();
    }

    /** Returns whether routes of a kind can attach to the listener. */
    boolean accepts(RouteKind kind) {
        var allowed = routeKinds(listener);
        return kindsOfProtocol(listener).contains(kind)
                && (kind != RouteKind.TLS || conflict == null)
                && (allowed.isEmpty() || allowed.stream().anyMatch(kind::isNamedBy));
    }

    private static List<RouteKind> kindsOfProtocol(Listener listener) {
        return switch (listener.getProtocol().toUpperCase(Locale.ROOT)) {
            case "HTTP", "HTTPS" -> List.of(RouteKind.HTTP, RouteKind.GRPC);
            case "TCP" -> List.of(RouteKind.TCP);
            case "UDP" -> List.of(RouteKind.UDP);
            default -> isPassthrough(listener) ? List.of(RouteKind.TLS) : List.of();
        };
    }

    /** Returns whether the listener allows routes from a namespace. */
    boolean allowsRoutesFrom(String namespace, GatewayReferenceResolver references) {
        var allowed = listener.getAllowedRoutes();
        var from = allowed == null ? null : allowed.getNamespaces();
        return switch (from == null ? "Same" : requireNonNullElse(from.getFrom(), "Same")) {
            case "All" -> true;
            case "Same" -> namespace.equals(owner.namespace());
            case "Selector" ->
                    rejection == null
                            && from != null
                            && LabelSelectors.matches(
                                    from.getSelector(), references.labelsOf(namespace));
            default -> false;
        };
    }

    private static List<RouteGroupKind> routeKinds(Listener listener) {
        var allowed = listener.getAllowedRoutes();
        return allowed == null ? List.of() : allowed.getKinds();
    }

    /** Returns why a listener cannot share its port with the others, or null if it can. */
    static @Nullable GatewayProblem conflict(Listener listener, List<Listener> all) {
        for (var other : all) {
            if (other == listener
                    || !other.getPort().equals(listener.getPort())
                    || isUdp(other) != isUdp(listener)) {
                continue;
            }
            if (!protocol(other).equalsIgnoreCase(protocol(listener))) {
                return new GatewayProblem(
                        "ProtocolConflict",
                        "listener %s has port %d with protocol %s"
                                .formatted(other.getName(), other.getPort(), protocol(other)));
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

    private static String protocol(Listener listener) {
        return isPassthrough(listener) ? "TLS passthrough" : listener.getProtocol();
    }

    private static @Nullable GatewayProblem rejection(Listener listener, boolean secure) {
        if (isTls(listener)) {
            return isPassthrough(listener)
                    ? selectorProblem(listener)
                    : GatewayProblem.unsupported("protocol TLS without tls.mode Passthrough");
        }
        if (kindsOfProtocol(listener).isEmpty()) {
            return new GatewayProblem(
                    "UnsupportedProtocol",
                    "protocol %s is not supported, only HTTP, HTTPS, TLS, TCP and UDP"
                            .formatted(listener.getProtocol()));
        }
        var tls = listener.getTls();
        if (tls != null) {
            if (!secure) {
                return GatewayProblem.unsupported("tls without protocol HTTPS");
            }
            if ("Passthrough".equals(tls.getMode())) {
                return GatewayProblem.unsupported("tls.mode Passthrough without protocol TLS");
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
            @Nullable ObjectKey secret, ListenerOwner owner, GatewayReferenceResolver references) {
        return secret == null
                ? new GatewayProblem("InvalidCertificateRef", "tls.certificateRefs names no Secret")
                : references.checkPermitted(owner.kind(), owner.namespace(), "Secret", secret);
    }

    private static @Nullable GatewayProblem kindProblem(Listener listener) {
        return routeKinds(listener).stream()
                .filter(kind ->
                        kindsOfProtocol(listener).stream().noneMatch(each -> each.isNamedBy(kind)))
                .findFirst()
                .map(kind ->
                        new GatewayProblem(
                                "InvalidRouteKinds",
                                "routes of kind %s are not supported on this listener"
                                        .formatted(kind.getKind())))
                .orElse(null);
    }
}
