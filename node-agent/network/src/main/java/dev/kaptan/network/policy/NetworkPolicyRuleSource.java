package dev.kaptan.network.policy;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.InformerRegistration;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.client.meta.PodIps;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.network.event.WarningEventReporter;
import dev.kaptan.network.proxy.IpAddresses;
import dev.kaptan.network.proxy.NftElementClaim;
import dev.kaptan.network.proxy.NftRuleSource;
import dev.kaptan.network.proxy.ProxySettings;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Watches the cluster's NetworkPolicies and supplies their rules for one IP family. Pods and
 * namespaces are watched only while a policy exists.
 */
public final class NetworkPolicyRuleSource implements NftRuleSource {

    private static final WatchedResource<Pod> PODS = WatchedResource.of(Pod.class);
    private static final WatchedResource<Namespace> NAMESPACES =
            WatchedResource.of(Namespace.class);

    /** How long to wait for a starting Pod's IP to appear in the API. */
    private static final Duration POD_IP_TIMEOUT = Duration.ofMinutes(1);

    private record PodPort(String address, int port, String chosenBy) {}

    private record StartingPod(Pod pod, String address, Instant since) {}

    private record PolicyInformers(
            InformerRegistration<Pod> podWatch, InformerRegistration<Namespace> namespaceWatch) {
        Informer<Pod> pods() {
            return podWatch.informer();
        }

        Informer<Namespace> namespaces() {
            return namespaceWatch.informer();
        }

        boolean synced() {
            return pods().synced() && namespaces().synced();
        }

        void close() {
            podWatch.close();
            namespaceWatch.close();
        }
    }

    private final Supplier<SharedInformers> clusterInformers;
    private final IpFamily family;
    private final Set<String> nodes;
    private final List<String> dnsAddresses;
    private final String proxyAddress;
    private final WarningEventReporter.WarningSink warnings;
    private final InstantSource clock;
    private final Informer<NetworkPolicy> policies;
    private final Map<ObjectKey, @Nullable ParsedNetworkPolicy> changedPolicies = new HashMap<>();
    private final Set<ObjectKey> changedPods = new HashSet<>();
    private final Set<String> changedNamespaces = new HashSet<>();
    private final Map<ObjectKey, StartingPod> starting = new HashMap<>();

    /** The results of {@link #allows} since the last change. Written only under the lock. */
    private final Map<PodPort, Boolean> proxyVerdicts = new ConcurrentHashMap<>();

    /** The claims that the kernel has, and those that differ from them, by owner. */
    private final Map<String, List<NftElementClaim>> written = new HashMap<>();

    private final Map<String, List<NftElementClaim>> unwritten = new HashMap<>();

    private volatile Runnable wake = () -> {};

    /** False until the planner has the policies that existed when the agent started. */
    private volatile boolean planned;

    /** Computes the nftables rules for the policies. Updated only by the service proxy's thread. */
    private PolicyPlanner planner;

    private @Nullable PolicyInformers policyInformers;

    /**
     * Creates the rule source.
     *
     * @param clusterInformers opens informers for all Pods and namespaces; called when the first
     *     policy appears
     * @param warnings reports rejected policies
     */
    public NetworkPolicyRuleSource(
            SharedInformers informers,
            Supplier<SharedInformers> clusterInformers,
            ProxySettings settings,
            WarningEventReporter.WarningSink warnings,
            InstantSource clock) {
        this.clusterInformers = clusterInformers;
        this.family = settings.family();
        this.nodes = settings.nodes();
        var dns = settings.dns();
        this.dnsAddresses =
                dns == null ? List.of() : List.of(dns.address(), settings.bridgeAddress());
        this.proxyAddress = settings.bridgeAddress();
        this.planner = new PolicyPlanner(dnsAddresses, proxyAddress);
        this.warnings = warnings;
        this.clock = clock;
        this.policies = informers.of(NetworkPolicy.class);
    }

    @Override
    public void start(Runnable wake) {
        this.wake = wake;
        policies.handle(
                new InformerEventHandler<>() {
                    @Override
                    public void added(NetworkPolicy policy) {
                        markChanged(
                                changedPolicies,
                                ObjectKey.of(policy),
                                ParsedNetworkPolicy.of(
                                        policy, family, reason -> warn(policy, reason)));
                    }

                    @Override
                    public void updated(NetworkPolicy before, NetworkPolicy after) {
                        added(after);
                    }

                    @Override
                    public void deleted(NetworkPolicy last) {
                        markChanged(changedPolicies, ObjectKey.of(last), null);
                    }
                });
    }

    private void warn(NetworkPolicy policy, String reason) {
        warnings.warn(
                policy,
                "PolicyRejected",
                "this policy isolates its Pods but allows no traffic: %s; split it into several policies"
                        .formatted(reason));
    }

    private synchronized void markChanged(
            Map<ObjectKey, @Nullable ParsedNetworkPolicy> changed,
            ObjectKey key,
            @Nullable ParsedNetworkPolicy policy) {
        changed.put(key, policy);
        wake.run();
    }

    private synchronized <T> void markChanged(Set<T> changed, T key) {
        changed.add(key);
        wake.run();
    }

    /**
     * Registers the IP of a starting Pod before it appears in the Pod's status.
     *
     * @return whether any NetworkPolicy exists, in which case the Pod's containers must not start
     *     until the rules are written
     */
    public boolean onPodStarting(Pod pod, String address) {
        if (policies.synced() && policies.store().size() == 0) {
            return false;
        }
        var key = ObjectKey.of(pod);
        synchronized (this) {
            starting.put(key, new StartingPod(pod, address, clock.instant()));
        }
        markChanged(changedPods, key);
        return true;
    }

    @Override
    public boolean ready() {
        if (!policies.synced()) {
            return false;
        }
        if (policyInformers == null && policies.store().size() > 0) {
            policyInformers = watch();
        }
        return policyInformers == null || policyInformers.synced();
    }

    private PolicyInformers watch() {
        var informers = clusterInformers.get();
        return new PolicyInformers(
                informers.register(PODS, podHandler()),
                informers.register(
                        NAMESPACES,
                        InformerEventHandler.onAny(namespace ->
                                markChanged(
                                        changedNamespaces, namespace.getMetadata().getName()))));
    }

    /** Ignores the Pod updates that do not affect policies. */
    private InformerEventHandler<Pod> podHandler() {
        return new InformerEventHandler<>() {
            @Override
            public void added(Pod pod) {
                markChanged(changedPods, ObjectKey.of(pod));
            }

            @Override
            public void updated(Pod before, Pod after) {
                if (!Objects.equals(facts(before, null), facts(after, null))) {
                    added(after);
                }
            }

            @Override
            public void deleted(Pod last) {
                added(last);
            }
        };
    }

    private @Nullable PolicyPod facts(Pod pod, @Nullable String address) {
        var addresses =
                IpAddresses.select(
                        family, address == null ? PodIps.of(pod).stream() : Stream.of(address));
        return PolicyPod.of(pod, addresses.isEmpty() ? null : addresses.getFirst(), nodes);
    }

    /**
     * Returns whether policies let the host's HTTP proxy connect to a Pod. The kernel checks the
     * connection from a client to the proxy.
     *
     * @param server the Pod's IP address in any spelling; one of the other family is allowed
     * @param namespace the namespace that chose the server, or empty
     */
    public boolean allows(String server, int port, String namespace) {
        if (policies.synced() && policies.store().size() == 0) {
            return true;
        }
        if (!planned) {
            return false;
        }
        var key = new PodPort(server, port, namespace);
        var known = proxyVerdicts.get(key);
        if (known != null) {
            return known;
        }
        synchronized (this) {
            var parsed = IpPrefix.parseLenient(server + "/0");
            return proxyVerdicts.computeIfAbsent(
                    key,
                    _ ->
                            planner.admitsProxy(
                                    parsed == null
                                            ? server
                                            : parsed.address().unmapped().toString(),
                                    port,
                                    namespace));
        }
    }

    /**
     * Skips no object, because that would open traffic. {@link ParsedNetworkPolicy#of} has already
     * turned each damaged policy into one that allows nothing.
     */
    @Override
    public synchronized Map<String, List<NftElementClaim>> drainChanges() {
        proxyVerdicts.clear();
        planned = true;
        var watched = policyInformers;
        if (watched == null || !watched.synced()) {
            return Map.of();
        }
        changedNamespaces.forEach(name -> {
            var namespace = watched.namespaces().store().get(null, name);
            planner.updateNamespace(
                    name, namespace == null ? null : namespace.getMetadata().getLabels());
        });
        changedNamespaces.clear();
        expireStartingPods(watched);
        changedPods.forEach(
                key -> planner.updatePod(key, facts(key, watched.pods().store().get(key))));
        changedPods.clear();
        changedPolicies.forEach(planner::updatePolicy);
        changedPolicies.clear();
        var changes = planner.drainChanges();
        if (planner.isEmpty() && policies.store().size() == 0) {
            watched.close();
            policyInformers = null;
            planner = new PolicyPlanner(dnsAddresses, proxyAddress);
        }
        changes.forEach((owner, claims) -> {
            if (claims.equals(written.getOrDefault(owner, List.of()))) {
                unwritten.remove(owner);
            } else {
                unwritten.put(owner, claims);
            }
        });
        return changes;
    }

    @Override
    public synchronized void afterWrite(Set<String> bridges) {
        unwritten.forEach((owner, claims) ->
                written.compute(owner, (_, _) -> claims.isEmpty() ? null : claims));
        unwritten.clear();
    }

    /** Returns whether the rules that the kernel has may allow what the policies no longer do. */
    public synchronized boolean isOutdated() {
        return !unwritten.isEmpty();
    }

    /**
     * Forgets starting Pods whose IP did not appear in time. A Pod deleted while starting sends no
     * further events.
     */
    private void expireStartingPods(PolicyInformers watched) {
        var latest = clock.instant().minus(POD_IP_TIMEOUT);
        starting.forEach((key, start) -> {
            if (start.since().isBefore(latest) && watched.pods().store().get(key) == null) {
                changedPods.add(key);
            }
        });
        starting.values().removeIf(start -> start.since().isBefore(latest));
    }

    private @Nullable PolicyPod facts(ObjectKey key, @Nullable Pod pod) {
        var start = starting.get(key);
        if (start == null) {
            return pod == null ? null : facts(pod, null);
        }
        return facts(pod == null ? start.pod() : pod, start.address());
    }
}
