package dev.kaptan.agent.network;

import dev.kaptan.agent.node.NetworkRulesProblem;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.network.event.WarningEventReporter;
import dev.kaptan.network.policy.NetworkPolicyRuleSource;
import dev.kaptan.network.proxy.PodSourceGuard;
import dev.kaptan.network.proxy.ReloadGuard;
import dev.kaptan.network.proxy.ServiceProxy;
import dev.kaptan.runtime.embedded.NetworkToolsFetcher;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Reports whether the host's nftables rules of one IP family are installed, and delays Pods that
 * depend on them.
 *
 * @param policies the source of NetworkPolicy rules; null if this host does not enforce
 *     NetworkPolicies
 * @param cache the NetworkPolicy informer; null if {@code policies} is null
 * @param sources null if another CNI plugin provides the Pod network
 * @param guard null if no firewall runs in this host's network
 * @param tools the directory of the {@link NetworkToolsFetcher}, or null
 * @param warnings for the policies that are not enforced
 */
record NetworkRulesGate(
        ServiceProxy proxy,
        @Nullable NetworkPolicyRuleSource policies,
        @Nullable Informer<NetworkPolicy> cache,
        @Nullable PodSourceGuard sources,
        @Nullable ReloadGuard guard,
        @Nullable Path tools,
        WarningEventReporter warnings) {

    /** The capabilities with which a container can send from any IPv4 address. */
    private static final Set<String> FORGING = Set.of("ALL", "NET_ADMIN", "NET_RAW");

    private static final String UNFILTERED =
            "the kernel has no nftables for bridges (CONFIG_NF_TABLES_BRIDGE), so ";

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
        var reason = proxy.failure() == null ? obstacle() : proxy.failure();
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

    /** Returns why rules that have been written do not suffice for an isolated Pod, or null. */
    private @Nullable String obstacle() {
        var bypass = bypass();
        return bypass != null || guard == null ? bypass : guard.problem();
    }

    /** Returns how any Pod can evade the rules that have been written, or null. */
    private @Nullable String bypass() {
        return proxy.family() == IpFamily.IPV6 && isUnfiltered()
                ? UNFILTERED + "any Pod can forge an IPv6 address"
                : proxy.bridgeProblem();
    }

    /** Returns whether the rules work, except those that tie a Pod to its addresses. */
    boolean isUnfiltered() {
        return sources != null && sources.isUnsupported() && proxy.failure() == null;
    }

    /** Returns why one of some containers could evade the policies of any Pod, or null. */
    private @Nullable String forgery(Pod pod, Stream<String> containers) {
        return isUnfiltered()
                        && cache != null
                        && cache.store().size() > 0
                        && !PodAccessors.usesHostNetwork(pod)
                        && containers.anyMatch(name -> asksToForge(PodContainer.named(pod, name)))
                ? UNFILTERED + "a container with NET_RAW or NET_ADMIN can forge addresses"
                : null;
    }

    /** A privileged container is left out, because it could as well remove the rules. */
    private static boolean asksToForge(@Nullable PodContainer container) {
        var security = container == null ? null : container.spec().getSecurityContext();
        return security != null
                && security.getCapabilities() != null
                && !Boolean.TRUE.equals(security.getPrivileged())
                && security.getCapabilities().getAdd().stream()
                        .anyMatch(name -> FORGING.contains(name.toUpperCase(Locale.ROOT)));
    }

    /**
     * Returns why the traffic of a running Pod evades NetworkPolicies, or null.
     *
     * @param hasTable whether the kernel has rules, which stay in force if a later write fails
     */
    @Nullable String exposure(Pod pod, BooleanSupplier hasTable) {
        var failure = proxy.failure();
        boolean inForce =
                failure == null
                        || (hasTable.getAsBoolean() && policies != null && !policies.isOutdated());
        var cause = inForce ? bypass() : failure;
        return cause != null && cache != null && cache.synced() && isolates(pod)
                ? cause
                : forgery(pod, UnprotectedPodStopper.runningContainers(pod));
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
    @Nullable String enforce(Pod pod, String container, String address)
            throws InterruptedException {
        var forgery = forgery(pod, Stream.of(container));
        if (forgery != null || policies == null || !isolates(pod)) {
            return forgery;
        }
        policies.onPodStarting(pod, address);
        boolean written = proxy.awaitSync();
        if (!isolates(pod)) {
            return null;
        }
        if (written) {
            return obstacle();
        }
        return Objects.requireNonNullElse(failure(), NetworkRulesProblem.PENDING).cause();
    }
}
