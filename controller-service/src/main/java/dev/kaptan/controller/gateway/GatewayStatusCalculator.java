package dev.kaptan.controller.gateway;

import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.routing.gateway.GatewayProblem;
import dev.kaptan.routing.gateway.ListenerOwner;
import dev.kaptan.routing.gateway.ResolvedGateway;
import dev.kaptan.routing.gateway.ResolvedListener;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayStatus;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayStatusAddress;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayStatusBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ListenerEntryStatus;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ListenerSet;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ListenerSetStatus;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ListenerStatus;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ListenerStatusBuilder;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** Computes the status of Gateways, ListenerSets and their listeners. */
final class GatewayStatusCalculator {

    private static final String ACCEPTED = "Accepted";
    private static final String PROGRAMMED = "Programmed";
    private static final String OVERLAP = "OverlappingTLSConfig";
    private static final GatewayProblem NO_VALID_LISTENER =
            new GatewayProblem(
                    "ListenersNotValid", "no listener can be served; see their conditions");

    private final Function<ObjectKey, @Nullable GatewayProblem> certificates;
    private final String now;

    /**
     * Creates a calculator for one sync.
     *
     * @param certificates returns why a TLS Secret is invalid, or null
     * @param now the current time in RFC 3339 format
     */
    GatewayStatusCalculator(
            Function<ObjectKey, @Nullable GatewayProblem> certificates, String now) {
        this.certificates = certificates;
        this.now = now;
    }

    /**
     * Computes the status of a Gateway.
     *
     * @param address the address of the Gateway's Service
     * @param unreachable the problem to report if {@code address} is null
     * @param routes the number of attached routes, by listener ID
     */
    GatewayStatus of(
            ResolvedGateway plan,
            @Nullable String address,
            GatewayProblem unreachable,
            Map<String, Integer> routes) {
        var gateway = plan.gateway();
        var before = gateway.getStatus();
        var rejection = rejection(plan);
        var own = plan.listenersOf(ListenerOwner.of(gateway));
        boolean partly = !own.stream().allMatch(ResolvedListener::isServed);
        int sets = (int) plan.sets().stream().filter(set -> rejection(plan, set) == null).count();
        var conditions =
                new ConditionsEditor(
                                before == null ? null : before.getConditions(),
                                gateway.getMetadata().getGeneration(),
                                now)
                        .set(
                                ACCEPTED,
                                partly ? "ListenersNotValid" : ACCEPTED,
                                partly ? "some listeners are not served" : "listeners are served",
                                rejection)
                        .set(
                                PROGRAMMED,
                                PROGRAMMED,
                                "the Gateway has an address",
                                rejection != null
                                        ? new GatewayProblem("Invalid", rejection.message())
                                        : address == null ? unreachable : null);
        return new GatewayStatusBuilder()
                .withConditions(conditions.all())
                .withAddresses(
                        address == null || rejection != null
                                ? List.of()
                                : List.of(new GatewayStatusAddress("IPAddress", address)))
                .withAttachedListenerSets(plan.sets().isEmpty() ? null : sets)
                .withListeners(
                        own.stream()
                                .map(each ->
                                        listener(
                                                plan,
                                                each,
                                                new ConditionsEditor(
                                                        before(gateway, each),
                                                        gateway.getMetadata().getGeneration(),
                                                        now),
                                                address,
                                                unreachable,
                                                routes))
                                .toList())
                .build();
    }

    /** Computes the status of one of a Gateway's ListenerSets, with the same parameters. */
    ListenerSetStatus of(
            ResolvedGateway plan,
            ListenerSet set,
            @Nullable String address,
            GatewayProblem unreachable,
            Map<String, Integer> routes) {
        var generation = set.getMetadata().getGeneration();
        var rejection = rejection(plan, set);
        var conditions =
                new ConditionsEditor(
                                set.getStatus() == null ? null : set.getStatus().getConditions(),
                                generation,
                                now)
                        .set(
                                ACCEPTED,
                                ACCEPTED,
                                "the Gateway serves the valid listeners",
                                rejection)
                        .set(
                                PROGRAMMED,
                                PROGRAMMED,
                                "the Gateway has an address",
                                rejection == null && address == null
                                        ? new GatewayProblem("Pending", unreachable.message())
                                        : rejection);
        var listeners =
                plan.listenersOf(ListenerOwner.of(set)).stream()
                        .map(each ->
                                listener(
                                        plan,
                                        each,
                                        new ConditionsEditor(before(set, each), generation, now),
                                        address,
                                        unreachable,
                                        routes))
                        .map(each ->
                                new ListenerEntryStatus(
                                        each.getAttachedRoutes(),
                                        each.getConditions(),
                                        each.getName(),
                                        each.getSupportedKinds()))
                        .toList();
        return new ListenerSetStatus(conditions.all(), listeners);
    }

    private static @Nullable GatewayProblem rejection(ResolvedGateway plan, ListenerSet set) {
        var listeners = plan.listenersOf(ListenerOwner.of(set));
        if (listeners.isEmpty()) {
            return new GatewayProblem(
                    "NotAllowed",
                    "the Gateway's spec.allowedListeners does not include this namespace");
        }
        if (plan.rejection() != null) {
            return new GatewayProblem("ParentNotAccepted", "the Gateway is not accepted");
        }
        return listeners.stream().anyMatch(ResolvedListener::isServed) ? null : NO_VALID_LISTENER;
    }

    private static @Nullable GatewayProblem rejection(ResolvedGateway plan) {
        if (plan.rejection() != null || !plan.served().isEmpty()) {
            return plan.rejection();
        }
        return NO_VALID_LISTENER;
    }

    private ListenerStatus listener(
            ResolvedGateway plan,
            ResolvedListener listener,
            ConditionsEditor conditions,
            @Nullable String address,
            GatewayProblem unreachable,
            Map<String, Integer> routes) {
        var name = listener.listener().getName();
        var certificate = listener.certificate();
        var bad = certificate == null ? null : certificates.apply(certificate);
        var unresolved = bad == null ? listener.unresolved() : bad;
        var conflict = listener.conflict();
        var rejection = conflict != null ? conflict : ofGateway(listener, plan.rejection());
        conditions
                .set(ACCEPTED, ACCEPTED, "the listener is valid", rejection)
                .set("ResolvedRefs", "ResolvedRefs", "all references are resolved", unresolved)
                .put(
                        "Conflicted",
                        conflict == null ? "False" : "True",
                        conflict == null ? "NoConflicts" : conflict.reason(),
                        conflict == null ? "no listener conflicts" : conflict.message())
                .set(
                        PROGRAMMED,
                        PROGRAMMED,
                        "the listener is served",
                        programmed(listener, rejection, bad, address, unreachable));
        var overlap = overlap(plan, listener);
        return new ListenerStatusBuilder()
                .withName(name)
                .withAttachedRoutes(routes.getOrDefault(listener.id(), 0))
                .withSupportedKinds(listener.kinds())
                .withConditions(
                        (overlap == null
                                        ? conditions.remove(OVERLAP)
                                        : conditions.put(
                                                OVERLAP, "True", "OverlappingHostnames", overlap))
                                .all())
                .build();
    }

    private static @Nullable GatewayProblem ofGateway(
            ResolvedListener listener, @Nullable GatewayProblem rejection) {
        return listener.rejection() != null || rejection == null
                ? listener.rejection()
                : new GatewayProblem(
                        "Invalid", "the Gateway is not accepted: " + rejection.message());
    }

    private static @Nullable GatewayProblem programmed(
            ResolvedListener listener,
            @Nullable GatewayProblem rejection,
            @Nullable GatewayProblem badCertificate,
            @Nullable String address,
            GatewayProblem unreachable) {
        if (listener.conflict() != null && !listener.owner().isGateway()) {
            return listener.conflict();
        }
        var reason =
                rejection != null
                        ? rejection
                        : badCertificate != null
                                ? badCertificate
                                : listener.isServed() ? null : listener.unresolved();
        if (reason != null) {
            return new GatewayProblem("Invalid", reason.message());
        }
        return address == null ? new GatewayProblem("Pending", unreachable.message()) : null;
    }

    private static @Nullable String overlap(ResolvedGateway plan, ResolvedListener listener) {
        return plan.listeners().stream()
                .filter(other -> other != listener && other.overlaps(listener))
                .map(other -> other.listener().getName())
                .findFirst()
                .map(name -> "listener " + name + " serves some of the same hosts on this port")
                .orElse(null);
    }

    private static @Nullable List<Condition> before(Gateway gateway, ResolvedListener listener) {
        var status = gateway.getStatus();
        return status == null
                ? null
                : status.getListeners().stream()
                        .filter(each ->
                                Objects.equals(each.getName(), listener.listener().getName()))
                        .findFirst()
                        .map(ListenerStatus::getConditions)
                        .orElse(null);
    }

    private static @Nullable List<Condition> before(ListenerSet set, ResolvedListener listener) {
        var status = set.getStatus();
        return status == null
                ? null
                : status.getListeners().stream()
                        .filter(each ->
                                Objects.equals(each.getName(), listener.listener().getName()))
                        .findFirst()
                        .map(ListenerEntryStatus::getConditions)
                        .orElse(null);
    }
}
