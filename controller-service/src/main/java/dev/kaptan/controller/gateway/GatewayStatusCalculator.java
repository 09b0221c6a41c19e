package dev.kaptan.controller.gateway;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.gateway.GatewayProblem;
import dev.kaptan.client.gateway.ResolvedGateway;
import dev.kaptan.client.gateway.ResolvedListener;
import static java.util.Objects.requireNonNullElse;


import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayStatus;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayStatusAddress;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayStatusBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ListenerStatus;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ListenerStatusBuilder;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** What users are told of Gateways and their listeners. */
final class GatewayStatusCalculator {

    private static final String ACCEPTED = "Accepted";
    private static final String PROGRAMMED = "Programmed";
    private static final String OVERLAP = "OverlappingTLSConfig";

    private final Function<ObjectKey, @Nullable GatewayProblem> certificates;
    private final String now;

    /**
     * @param certificates says what is wrong with the Secret of a certificate
     * @param now RFC 3339
     */
    GatewayStatusCalculator(Function<ObjectKey, @Nullable GatewayProblem> certificates, String now) {
        this.certificates = certificates;
        this.now = now;
    }

    /**
     * @param address of the Gateway's Service
     * @param unreachable why it has none
     * @param routes that listeners have accepted, by the listener's name
     */
    GatewayStatus of(
            ResolvedGateway plan,
            @Nullable String address,
            GatewayProblem unreachable,
            Map<String, Integer> routes) {
        var gateway = plan.gateway();
        var before = gateway.getStatus();
        var refusal = refusal(plan);
        boolean partly = plan.listeners().size() > plan.served().size();
        var conditions =
                new ConditionsEditor(
                                before == null ? null : before.getConditions(),
                                gateway.getMetadata().getGeneration(),
                                now)
                        .set(
                                ACCEPTED,
                                partly ? "ListenersNotValid" : ACCEPTED,
                                (partly ? "some listeners are not served" : "listeners are served")
                                        + ignored(plan),
                                refusal)
                        .set(
                                PROGRAMMED,
                                PROGRAMMED,
                                "the Gateway has an address",
                                refusal != null
                                        ? new GatewayProblem("Invalid", refusal.message())
                                        : address == null ? unreachable : null);
        return new GatewayStatusBuilder()
                .withConditions(conditions.all())
                .withAddresses(
                        address == null || refusal != null
                                ? List.of()
                                : List.of(new GatewayStatusAddress("IPAddress", address)))
                .withListeners(
                        plan.listeners().stream()
                                .map(each -> listener(plan, each, address, unreachable, routes))
                                .toList())
                .build();
    }

    private static @Nullable GatewayProblem refusal(ResolvedGateway plan) {
        if (plan.refusal() != null || !plan.served().isEmpty()) {
            return plan.refusal();
        }
        return new GatewayProblem("ListenersNotValid", "no listener can be served; see their conditions");
    }

    private static String ignored(ResolvedGateway plan) {
        var allowed = plan.gateway().getSpec().getAllowedListeners();
        var namespaces = allowed == null ? null : allowed.getNamespaces();
        return namespaces == null || requireNonNullElse(namespaces.getFrom(), "None").equals("None")
                ? ""
                : "; without effect, because not supported: spec.allowedListeners";
    }

    private ListenerStatus listener(
            ResolvedGateway plan,
            ResolvedListener listener,
            @Nullable String address,
            GatewayProblem unreachable,
            Map<String, Integer> routes) {
        var name = listener.listener().getName();
        var certificate = listener.certificate();
        var bad = certificate == null ? null : certificates.apply(certificate);
        var unresolved = bad == null ? listener.unresolved() : bad;
        var conflict = listener.conflict();
        var refusal = conflict != null ? conflict : ofGateway(listener, plan.refusal());
        var conditions =
                new ConditionsEditor(
                                before(plan, name),
                                plan.gateway().getMetadata().getGeneration(),
                                now)
                        .set(ACCEPTED, ACCEPTED, "the listener is valid", refusal)
                        .set(
                                "ResolvedRefs",
                                "ResolvedRefs",
                                "all references are resolved",
                                unresolved)
                        .put(
                                "Conflicted",
                                conflict == null ? "False" : "True",
                                conflict == null ? "NoConflicts" : conflict.reason(),
                                conflict == null ? "no listener conflicts" : conflict.message())
                        .set(
                                PROGRAMMED,
                                PROGRAMMED,
                                "the listener is served",
                                programmed(listener, refusal, bad, address, unreachable));
        var overlap = overlap(plan, listener);
        return new ListenerStatusBuilder()
                .withName(name)
                .withAttachedRoutes(routes.getOrDefault(name, 0))
                .withSupportedKinds(listener.kinds())
                .withConditions(
                        (overlap == null
                                        ? conditions.remove(OVERLAP)
                                        : conditions.put(
                                                OVERLAP, "True", "OverlappingHostnames", overlap))
                                .all())
                .build();
    }

    private static @Nullable GatewayProblem ofGateway(ResolvedListener listener, @Nullable GatewayProblem refusal) {
        return listener.refusal() != null || refusal == null
                ? listener.refusal()
                : new GatewayProblem("Invalid", "the Gateway is not accepted: " + refusal.message());
    }

    private static @Nullable GatewayProblem programmed(
            ResolvedListener listener,
            @Nullable GatewayProblem refusal,
            @Nullable GatewayProblem badCertificate,
            @Nullable String address,
            GatewayProblem unreachable) {
        var reason =
                refusal != null
                        ? refusal
                        : badCertificate != null
                                ? badCertificate
                                : listener.served() ? null : listener.unresolved();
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

    private static @Nullable List<Condition> before(ResolvedGateway plan, String listener) {
        var status = plan.gateway().getStatus();
        return status == null
                ? null
                : status.getListeners().stream()
                        .filter(each -> Objects.equals(each.getName(), listener))
                        .findFirst()
                        .map(ListenerStatus::getConditions)
                        .orElse(null);
    }
}
