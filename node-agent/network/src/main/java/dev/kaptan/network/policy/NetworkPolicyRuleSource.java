package dev.kaptan.network.policy;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.network.event.WarningEvents;
import dev.kaptan.network.proxy.ProxySettings;
import dev.kaptan.network.proxy.RuleClaim;
import dev.kaptan.network.proxy.RuleSource;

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
import java.util.function.Supplier;

/**
 * Follows the cluster's NetworkPolicyRuleSource. Pods and namespaces are watched while there is a policy.
 */
public final class NetworkPolicyRuleSource implements RuleSource {

    private static final WatchedResource<Pod> PODS = WatchedResource.of(Pod.class);
    private static final WatchedResource<Namespace> NAMESPACES = WatchedResource.of(Namespace.class);

    /** After this long the API server knows the address of every Pod that has one. */
    private static final Duration STARTING = Duration.ofMinutes(1);

    private record StartingPod(Pod pod, String address, Instant since) {}

    private record PolicyInformers(
            SharedInformers informers, Informer<Pod> pods, Informer<Namespace> namespaces) {
        boolean synced() {
            return pods.synced() && namespaces.synced();
        }
    }

    private final Supplier<SharedInformers> wide;
    private final Set<String> nodes;
    private final List<String> dnsAddresses;
    private final WarningEvents.WarningSink warnings;
    private final InstantSource clock;
    private final Informer<NetworkPolicy> policies;
    private final Map<ObjectKey, @Nullable ParsedNetworkPolicy> changedPolicies = new HashMap<>();
    private final Set<ObjectKey> changedPods = new HashSet<>();
    private final Set<String> changedNamespaces = new HashSet<>();
    private final Map<ObjectKey, StartingPod> starting = new HashMap<>();
    private volatile Runnable wake = () -> {};

    /** The proxy's thread alone uses these. */
    private PolicyPlanner book;

    private @Nullable PolicyInformers watches;

    /**
     * @param wide opens informers that may read the Pods and namespaces of the whole cluster;
     *     called with the first policy
     * @param warnings reports policies that are rejected
     */
    public NetworkPolicyRuleSource(
            SharedInformers informers,
            Supplier<SharedInformers> wide,
            ProxySettings settings,
            WarningEvents.WarningSink warnings,
            InstantSource clock) {
        this.wide = wide;
        this.nodes = settings.nodes();
        var dns = settings.dns();
        this.dnsAddresses =
                dns == null ? List.of() : List.of(dns.address(), settings.bridgeAddress());
        this.book = new PolicyPlanner(dnsAddresses);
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
                        note(
                                changedPolicies,
                                ObjectKey.of(policy),
                                ParsedNetworkPolicy.of(policy, reason -> warn(policy, reason)));
                    }

                    @Override
                    public void updated(NetworkPolicy before, NetworkPolicy after) {
                        added(after);
                    }

                    @Override
                    public void deleted(NetworkPolicy last) {
                        note(changedPolicies, ObjectKey.of(last), null);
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

    private synchronized void note(
            Map<ObjectKey, @Nullable ParsedNetworkPolicy> changed, ObjectKey key, @Nullable ParsedNetworkPolicy policy) {
        changed.put(key, policy);
        wake.run();
    }

    private synchronized <T> void note(Set<T> changed, T key) {
        changed.add(key);
        wake.run();
    }

    /**
     * Tells the address of a Pod before the API server knows it.
     *
     * @return whether there are policies, so that its first container has to wait for the rules
     */
    public boolean starts(Pod pod, String address) {
        if (policies.synced() && policies.store().size() == 0) {
            return false;
        }
        var key = ObjectKey.of(pod);
        synchronized (this) {
            starting.put(key, new StartingPod(pod, address, clock.instant()));
        }
        note(changedPods, key);
        return true;
    }

    @Override
    public boolean ready() {
        if (!policies.synced()) {
            return false;
        }
        if (watches == null && policies.store().size() > 0) {
            watches = watch();
        }
        return watches == null || watches.synced();
    }

    private PolicyInformers watch() {
        var informers = wide.get();
        var pods = informers.of(PODS).handle(podHandler());
        var namespaces =
                informers
                        .of(NAMESPACES)
                        .handle(
                                InformerEventHandler.onAny(namespace ->
                                        note(
                                                changedNamespaces,
                                                namespace.getMetadata().getName())));
        return new PolicyInformers(informers, pods, namespaces);
    }

    /** Most changes of a Pod's status change nothing here. */
    private InformerEventHandler<Pod> podHandler() {
        return new InformerEventHandler<>() {
            @Override
            public void added(Pod pod) {
                note(changedPods, ObjectKey.of(pod));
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
        var status = pod.getStatus();
        var known = status == null ? null : status.getPodIP();
        return PolicyPod.of(pod, address == null ? known : address, nodes);
    }

    /**
     * Judges a connection that the host itself opens for a client.
     *
     * @param client address of whoever asks, a Pod or not
     * @param server address of a Pod
     */
    public boolean lets(String client, String server, int port) {
        if (policies.store().size() == 0) {
            return true;
        }
        synchronized (this) {
            return book.lets(client, server, port);
        }
    }

    @Override
    public synchronized Map<String, List<RuleClaim>> changes() {
        var watched = watches;
        if (watched == null || !watched.synced()) {
            return Map.of();
        }
        changedNamespaces.forEach(name -> {
            var namespace = watched.namespaces().store().get(null, name);
            book.namespace(name, namespace == null ? null : namespace.getMetadata().getLabels());
        });
        changedNamespaces.clear();
        forgetLateStarts(watched);
        changedPods.forEach(key -> book.pod(key, facts(key, watched.pods().store().get(key))));
        changedPods.clear();
        changedPolicies.forEach(book::policy);
        changedPolicies.clear();
        var changes = book.changes();
        if (book.isEmpty() && policies.store().size() == 0) {
            watched.informers().stop(PODS);
            watched.informers().stop(NAMESPACES);
            watches = null;
            book = new PolicyPlanner(dnsAddresses);
        }
        return changes;
    }

    /** A Pod that went while it started is never heard of again. */
    private void forgetLateStarts(PolicyInformers watched) {
        var latest = clock.instant().minus(STARTING);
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
