package dev.kaptan.agent.network;

import dev.kaptan.agent.node.NetworkRulesProblem;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.network.event.WarningEventReporter;
import dev.kaptan.network.policy.NetworkPolicyRuleSource;
import dev.kaptan.network.proxy.ServiceProxy;
import dev.kaptan.runtime.embedded.NetworkToolsFetcher;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/**
 * Reports whether the host's nftables rules of one IP family are installed, and delays Pods that
 * depend on them.
 *
 * @param policies the source of NetworkPolicy rules; null if this host does not enforce
 *     NetworkPolicies
 * @param cache the NetworkPolicy informer; null if {@code policies} is null
 * @param tools the directory of the {@link NetworkToolsFetcher}, or null
 * @param warnings for the policies that are not enforced
 */
record NetworkRulesGate(
        ServiceProxy proxy,
        @Nullable NetworkPolicyRuleSource policies,
        @Nullable Informer<NetworkPolicy> cache,
        @Nullable Path tools,
        WarningEventReporter warnings) {

    /**
     * Returns why the rules are not all installed, or null if they are. At startup, waits briefly
     * for the first attempt to install them.
     */
    @Nullable NetworkRulesProblem failure() {
        if (proxy.failure() == null && proxy.awaitWorking()) {
            var bridge = proxy.bridgeProblem();
            if (bridge != null) {
                return new NetworkRulesProblem(NetworkRulesProblem.Impact.NO_RULES, bridge);
            }
            var firewall = proxy.firewallProblem();
            return firewall == null
                    ? null
                    : new NetworkRulesProblem(NetworkRulesProblem.Impact.FIREWALL, firewall);
        }
        var reason = proxy.failure();
        if (reason == null) {
            return NetworkRulesProblem.PENDING;
        }
        var fetch = tools == null ? null : new NetworkToolsFetcher(tools).failure();
        return new NetworkRulesProblem(
                proxy.isRelaying()
                        ? NetworkRulesProblem.Impact.RELAYED
                        : NetworkRulesProblem.Impact.NO_RULES,
                fetch == null ? reason : reason + "; " + fetch);
    }

    /** Gives each NetworkPolicy a warning while it is not enforced. Call it from one thread. */
    void reportUnenforcedPolicies() {
        var reason = proxy.failure() == null ? proxy.bridgeProblem() : proxy.failure();
        if (reason != null && cache != null) {
            cache.store()
                    .list()
                    .forEach(policy ->
                            warnings.addIfPersistent(
                                    policy,
                                    "NetworkPolicyNotEnforced",
                                    "A node cannot enforce this policy, and starts no Pod that it"
                                            + " selects: "
                                            + reason));
        }
        warnings.endSync();
    }

    /**
     * Returns whether a NetworkPolicy selects the Pod. Assumes so until the policies have synced.
     */
    boolean isolates(Pod pod) {
        if (cache == null || PodAccessors.usesHostNetwork(pod)) {
            return false;
        }
        if (!cache.synced()) {
            return !PodAccessors.isStatic(pod); // static Pods start without an API server
        }
        var labels =
                Objects.requireNonNullElse(pod.getMetadata().getLabels(), Map.<String, String>of());
        return cache.store().list().stream()
                .filter(policy ->
                        policy.getMetadata()
                                .getNamespace()
                                .equals(pod.getMetadata().getNamespace()))
                .anyMatch(policy -> selects(policy, labels));
    }

    private static boolean selects(NetworkPolicy policy, Map<String, String> labels) {
        var selector = policy.getSpec() == null ? null : policy.getSpec().getPodSelector();
        try {
            return selector == null || LabelSelectors.matches(selector, labels);
        } catch (IllegalArgumentException invalid) {
            return true; // such a policy isolates its whole namespace
        }
    }

    /**
     * Waits until the NetworkPolicy rules of other Pods allow traffic from a starting Pod. A Pod
     * that is itself isolated waits in {@link #enforce} instead.
     *
     * @return false if the rules were not written in time
     */
    boolean admit(Pod pod, String address) throws InterruptedException {
        proxy.prepareBridge();
        return policies == null
                || !policies.onPodStarting(pod, address)
                || isolates(pod)
                || proxy.awaitSync();
    }

    /** Returns whether NetworkPolicies let the host's HTTP proxy connect to an address. */
    boolean allowsProxy(String server, int port, String namespace) {
        return policies == null || policies.allows(server, port, namespace);
    }

    /**
     * Installs the NetworkPolicy rules for an isolated Pod. Returns the error, or null on success.
     */
    @Nullable String enforce(Pod pod, String address) throws InterruptedException {
        if (policies == null || !isolates(pod)) {
            return null;
        }
        policies.onPodStarting(pod, address);
        if ((proxy.awaitSync() && proxy.bridgeProblem() == null) || !isolates(pod)) {
            return null;
        }
        return Objects.requireNonNullElse(failure(), NetworkRulesProblem.PENDING).cause();
    }
}
