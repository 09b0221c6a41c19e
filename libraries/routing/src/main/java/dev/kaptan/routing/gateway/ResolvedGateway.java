package dev.kaptan.routing.gateway;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.client.meta.ObjectClaims;
import dev.kaptan.helpers.net.AddressClaims;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewaySpec;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.Listener;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ListenerEntry;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ListenerSet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A Gateway and the validation results of its listeners.
 *
 * @param rejection why the Gateway as a whole is not accepted, or null if it is
 * @param listeners its own and then those of the ListenerSets that it allows
 * @param sets the ListenerSets that refer to it, also those that it does not allow
 */
public record ResolvedGateway(
        Gateway gateway,
        @Nullable GatewayProblem rejection,
        List<ResolvedListener> listeners,
        List<ListenerSet> sets) {
    public ResolvedGateway {
        listeners = List.copyOf(listeners);
        sets = List.copyOf(sets);
    }

    /** Resolves a Gateway without ListenerSets. */
    public static ResolvedGateway of(Gateway gateway, GatewayReferenceResolver references) {
        return of(gateway, List.of(), references);
    }

    /**
     * Merges the listeners of a Gateway and its ListenerSets (GEP-1713). In a conflict, the Gateway
     * wins, and then the listener that a ListenerSet declared first.
     *
     * @param allSets the ListenerSets of all Gateways
     */
    public static ResolvedGateway of(
            Gateway gateway, Collection<ListenerSet> allSets, GatewayReferenceResolver references) {
        var own = ListenerOwner.of(gateway);
        var sets =
                allSets.stream()
                        .filter(set -> own.equals(ListenerOwner.parentOf(set)))
                        .sorted(GatewayRoute.BY_AGE)
                        .toList();
        var earlier = new ArrayList<Listener>();
        var listeners =
                new ArrayList<>(
                        resolve(own, gateway.getSpec().getListeners(), earlier, references));
        sets.stream()
                .filter(set -> allows(gateway, set.getMetadata().getNamespace(), references))
                .flatMap(set -> claims(set, own))
                .sorted(Comparator.comparing(ListenerClaim::since))
                .toList()
                .forEach(claim ->
                        listeners.addAll(
                                resolve(claim.owner(), claim.listeners(), earlier, references)));
        return new ResolvedGateway(gateway, rejection(gateway.getSpec()), listeners, sets);
    }

    /** The listeners that a ListenerSet declared at one time. */
    private record ListenerClaim(ListenerOwner owner, List<Listener> listeners, String since) {}

    private static Stream<ListenerClaim> claims(ListenerSet set, ListenerOwner gateway) {
        var claims = ObjectClaims.of(set);
        var byTime = new TreeMap<String, List<Listener>>();
        for (var entry : set.getSpec().getListeners()) {
            var key =
                    AddressClaims.listener(
                            entry.getProtocol(),
                            requireNonNullElse(entry.getPort(), 0),
                            requireNonNullElse(entry.getHostname(), ""));
            byTime.computeIfAbsent(claims.since(gateway.claim(), key), time -> new ArrayList<>())
                    .add(listenerOf(entry));
        }
        return byTime.entrySet().stream()
                .map(each ->
                        new ListenerClaim(ListenerOwner.of(set), each.getValue(), each.getKey()));
    }

    /**
     * Resolves one object's listeners, and adds those that lose to none of {@code earlier} to it.
     */
    private static List<ResolvedListener> resolve(
            ListenerOwner owner,
            List<Listener> declared,
            List<Listener> earlier,
            GatewayReferenceResolver references) {
        var remaining =
                declared.stream()
                        .filter(each -> ResolvedListener.conflict(each, earlier) == null)
                        .toList();
        earlier.addAll(remaining);
        return declared.stream()
                .map(each ->
                        ResolvedListener.of(
                                owner, each, ResolvedListener.conflict(each, earlier), references))
                .toList();
    }

    private static Listener listenerOf(ListenerEntry entry) {
        return new Listener(
                entry.getAllowedRoutes(),
                entry.getHostname(),
                entry.getName(),
                entry.getPort(),
                entry.getProtocol(),
                entry.getTls());
    }

    private static boolean allows(
            Gateway gateway, String namespace, GatewayReferenceResolver references) {
        var allowed = gateway.getSpec().getAllowedListeners();
        var from = allowed == null ? null : allowed.getNamespaces();
        if (from == null) {
            return false;
        }
        try {
            return switch (requireNonNullElse(from.getFrom(), "None")) {
                case "All" -> true;
                case "Same" -> namespace.equals(gateway.getMetadata().getNamespace());
                case "Selector" ->
                        from.getSelector() != null
                                && LabelSelectors.matches(
                                        from.getSelector(), references.labelsOf(namespace));
                default -> false;
            };
        } catch (IllegalArgumentException e) {
            return false; // the selector is invalid
        }
    }

    /** Returns the listeners that the Gateway or one of its allowed ListenerSets declares. */
    public List<ResolvedListener> listenersOf(@Nullable ListenerOwner owner) {
        return listeners.stream().filter(each -> each.owner().equals(owner)).toList();
    }

    /** Returns whether an object is the Gateway or one of {@link #sets}. */
    public boolean includes(@Nullable ListenerOwner owner) {
        return ListenerOwner.of(gateway).equals(owner)
                || sets.stream().anyMatch(set -> ListenerOwner.of(set).equals(owner));
    }

    /** Returns the valid listeners, or none if the Gateway is not accepted. */
    public List<ResolvedListener> served() {
        return rejection == null
                ? listeners.stream().filter(ResolvedListener::isServed).toList()
                : List.of();
    }

    private static @Nullable GatewayProblem rejection(GatewaySpec spec) {
        var infrastructure = spec.getInfrastructure();
        if (infrastructure != null && infrastructure.getParametersRef() != null) {
            return new GatewayProblem(
                    "InvalidParameters", "infrastructure.parametersRef is not supported");
        }
        if (spec.getTls() != null
                && (spec.getTls().getBackend() != null || spec.getTls().getFrontend() != null)) {
            return new GatewayProblem("Invalid", "spec.tls is not supported");
        }
        var addresses = spec.getAddresses();
        boolean usable =
                addresses.stream()
                        .allMatch(each ->
                                requireNonNullElse(each.getType(), "IPAddress")
                                        .equals("IPAddress"));
        return usable
                ? null
                : new GatewayProblem(
                        "UnsupportedAddress", "only addresses of type IPAddress are supported");
    }
}
