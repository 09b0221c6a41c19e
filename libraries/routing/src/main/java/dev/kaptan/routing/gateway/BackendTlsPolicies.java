package dev.kaptan.routing.gateway;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.BackendTLSPolicy;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Finds the BackendTLSPolicies of backends (GEP-1897). A policy's ConfigMaps are read only when a
 * backend needs it. Not thread-safe.
 */
public final class BackendTlsPolicies {

    /** A policy's reference to a Service, or to one of its ports by name. */
    private record Target(BackendTLSPolicy policy, @Nullable String port) {}

    /** The targets by Service, oldest policy first. */
    private final Map<ObjectKey, List<Target>> targets = new HashMap<>();

    private final Map<ObjectKey, ResolvedBackendTlsPolicy> resolved = new HashMap<>();
    private final Function<ObjectKey, @Nullable ConfigMap> configMaps;

    public BackendTlsPolicies(
            Collection<BackendTLSPolicy> policies,
            Function<ObjectKey, @Nullable ConfigMap> configMaps) {
        this.configMaps = configMaps;
        policies.stream()
                .filter(each -> each.getSpec() != null)
                .sorted(GatewayRoute.BY_AGE)
                .forEach(this::add);
    }

    private void add(BackendTLSPolicy policy) {
        for (var target : policy.getSpec().getTargetRefs()) {
            if (requireNonNullElse(target.getGroup(), "").isEmpty()
                    && "Service".equals(target.getKind())) {
                targets.computeIfAbsent(
                                new ObjectKey(
                                        policy.getMetadata().getNamespace(), target.getName()),
                                absent -> new ArrayList<>())
                        .add(new Target(policy, target.getSectionName()));
            }
        }
    }

    /** Returns the policy for a backend: the oldest for its port, or else for its Service. */
    public @Nullable ResolvedBackendTlsPolicy policyFor(ResolvedBackend backend) {
        var port = backend.servicePort();
        var ofPort = port == null ? null : oldest(backend.service(), port.getName());
        var policy = ofPort == null ? oldest(backend.service(), null) : ofPort;
        return policy == null ? null : resolve(policy);
    }

    /**
     * Returns the policies that target a Service. A policy is also rejected if an older one has the
     * same target, or if it names a port that the Service lacks.
     */
    public List<ResolvedBackendTlsPolicy> targeting(Service service) {
        return targets.getOrDefault(ObjectKey.of(service), List.of()).stream()
                .map(target -> {
                    var own = resolve(target.policy());
                    var problem = targetProblem(service, target);
                    return problem == null
                            ? own
                            : new ResolvedBackendTlsPolicy(
                                    own.policy(), problem, own.unresolved(), own.authorities());
                })
                .toList();
    }

    private @Nullable GatewayProblem targetProblem(Service service, Target target) {
        var key = ObjectKey.of(service);
        var port = target.port();
        if (port != null
                && service.getSpec().getPorts().stream()
                        .noneMatch(each -> port.equals(each.getName()))) {
            return new GatewayProblem(
                    "TargetNotFound", "Service %s has no port %s".formatted(key, port));
        }
        var winner = requireNonNull(oldest(key, port)).getMetadata().getName();
        return winner.equals(target.policy().getMetadata().getName())
                ? null
                : new GatewayProblem(
                        "Conflicted",
                        "the older policy %s applies to Service %s".formatted(winner, key));
    }

    private @Nullable BackendTLSPolicy oldest(ObjectKey service, @Nullable String port) {
        return targets.getOrDefault(service, List.of()).stream()
                .filter(each -> Objects.equals(each.port(), port))
                .map(Target::policy)
                .findFirst()
                .orElse(null);
    }

    private ResolvedBackendTlsPolicy resolve(BackendTLSPolicy policy) {
        return resolved.computeIfAbsent(
                ObjectKey.of(policy), absent -> ResolvedBackendTlsPolicy.of(policy, configMaps));
    }
}
