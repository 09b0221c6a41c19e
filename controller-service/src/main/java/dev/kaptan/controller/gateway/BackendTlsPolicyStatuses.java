package dev.kaptan.controller.gateway;

import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.routing.gateway.BackendTlsPolicies;
import dev.kaptan.routing.gateway.GatewayReferenceResolver;
import dev.kaptan.routing.gateway.ResolvedBackendTlsPolicy;
import dev.kaptan.routing.gateway.ResolvedRoute;
import dev.kaptan.routing.gateway.ResolvedRouteRule;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.BackendTLSPolicy;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.BackendTLSPolicyBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ParentReferenceBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.PolicyAncestorStatus;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.PolicyAncestorStatusBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.PolicyStatus;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Computes the status of BackendTLSPolicies. A policy has an entry for each Gateway that sends
 * requests to one of its Services. Not thread-safe.
 */
final class BackendTlsPolicyStatuses {

    /** The API's limit on {@code status.ancestors}. */
    private static final int MAX_ANCESTORS = 16;

    private final BackendTlsPolicies policies;
    private final GatewayReferenceResolver references;
    private final String now;

    /** The results by policy, and then by Gateway. */
    private final Map<ObjectKey, Map<ObjectKey, ResolvedBackendTlsPolicy>> results =
            new HashMap<>();

    BackendTlsPolicyStatuses(
            BackendTlsPolicies policies, GatewayReferenceResolver references, String now) {
        this.policies = policies;
        this.references = references;
        this.now = now;
    }

    /** Records that a Gateway has accepted a route. */
    void add(ObjectKey gateway, ResolvedRoute route) {
        if (route.route().kind().isStream()) {
            return; // the client's own bytes reach the backend
        }
        route.rules().stream()
                .flatMap(ResolvedRouteRule::allBackends)
                .filter(backend -> backend.problem() == null)
                .flatMap(backend -> Stream.ofNullable(references.service(backend.service())))
                .flatMap(service -> policies.targeting(service).stream())
                .forEach(result ->
                        results.computeIfAbsent(
                                        ObjectKey.of(result.policy()),
                                        absent ->
                                                new TreeMap<>(
                                                        Comparator.comparing(ObjectKey::toString)))
                                .merge(gateway, result, BackendTlsPolicyStatuses::worse));
    }

    private static ResolvedBackendTlsPolicy worse(
            ResolvedBackendTlsPolicy one, ResolvedBackendTlsPolicy other) {
        return one.rejection() == null ? other : one;
    }

    /** Returns the policy with its new status, or null if this controller's entries are current. */
    @Nullable BackendTLSPolicy updated(BackendTLSPolicy policy) {
        List<PolicyAncestorStatus> all =
                policy.getStatus() == null ? List.of() : policy.getStatus().getAncestors();
        var before = all.stream().filter(BackendTlsPolicyStatuses::isOurs).toList();
        var others = all.stream().filter(each -> !isOurs(each)).toList();
        var ours =
                results.getOrDefault(ObjectKey.of(policy), Map.of()).entrySet().stream()
                        .limit(Math.max(0, MAX_ANCESTORS - others.size()))
                        .map(each -> entry(each.getKey(), each.getValue(), before))
                        .toList();
        if (ours.equals(before)) {
            return null;
        }
        var entries = Stream.concat(others.stream(), ours.stream()).toList();
        return new BackendTLSPolicyBuilder(policy)
                .withStatus(entries.isEmpty() ? null : new PolicyStatus(entries))
                .build();
    }

    private static boolean isOurs(PolicyAncestorStatus entry) {
        return GatewayController.CONTROLLER_NAME.equals(entry.getControllerName());
    }

    private PolicyAncestorStatus entry(
            ObjectKey gateway, ResolvedBackendTlsPolicy result, List<PolicyAncestorStatus> before) {
        var ancestor =
                new ParentReferenceBuilder()
                        .withGroup(GatewayApiCrds.GROUP)
                        .withKind("Gateway")
                        .withNamespace(gateway.namespace())
                        .withName(gateway.name())
                        .build();
        var conditions =
                before.stream()
                        .filter(each -> ancestor.equals(each.getAncestorRef()))
                        .findFirst()
                        .map(PolicyAncestorStatus::getConditions)
                        .orElse(null);
        return new PolicyAncestorStatusBuilder()
                .withAncestorRef(ancestor)
                .withControllerName(GatewayController.CONTROLLER_NAME)
                .withConditions(
                        new ConditionsEditor(
                                        conditions,
                                        result.policy().getMetadata().getGeneration(),
                                        now)
                                .set(
                                        "Accepted",
                                        "Accepted",
                                        "the policy is applied",
                                        result.rejection())
                                .set(
                                        "ResolvedRefs",
                                        "ResolvedRefs",
                                        "all CA certificates are valid",
                                        result.unresolved())
                                .all())
                .build();
    }
}
