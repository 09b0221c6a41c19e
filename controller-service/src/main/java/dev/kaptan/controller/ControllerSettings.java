package dev.kaptan.controller;

import dev.kaptan.controller.certificates.ClusterSigningCa;
import dev.kaptan.controller.nodelifecycle.EvictionRates;
import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.plugin.Plugins;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The settings of the controllers, independent of Spring.
 *
 * @param rootCa the PEM text published in every namespace as {@code kube-root-ca.crt}; null
 *     publishes none
 * @param authority signs CertificateSigningRequests; null leaves them unsigned
 * @param maxConcurrentWrites the maximum number of concurrent writes across all controllers
 * @param terminatedPodThreshold how many terminated Pods are kept before the oldest are deleted
 * @param servesPods false if the API server has no workload APIs
 * @param disabled the controllers that do not run, by their names in kube-controller-manager or
 *     their plugin names, and the {@linkplain BuiltInComponent#key components} that are off
 * @param plugins the added plugins, of which the controller manager runs the controllers
 */
public record ControllerSettings(
        Network network,
        @Nullable String rootCa,
        @Nullable ClusterSigningCa authority,
        int maxConcurrentWrites,
        NodeLifecycle nodeLifecycle,
        int terminatedPodThreshold,
        boolean servesPods,
        Set<String> disabled,
        Plugins plugins) {

    /**
     * The addresses that controllers assign.
     *
     * @param clusterCidrs the ranges from which Nodes get their Pod CIDRs, one for each IP family
     * @param loadBalancerCidrs the ranges from which Services of type LoadBalancer get an IP; null
     *     disables the load balancer, Ingress and Gateway controllers
     * @param clusterDns the cluster IP of the Service {@code kube-system/kube-dns}; null creates
     *     none
     */
    public record Network(
            List<IpPrefix> clusterCidrs,
            @Nullable List<IpPrefix> loadBalancerCidrs,
            @Nullable String clusterDns) {}

    /**
     * The handling of unreachable Nodes.
     *
     * @param monitorGracePeriod how long a Node may go without a heartbeat before it is considered
     *     unreachable
     * @param eviction the rates at which Pods are evicted from unreachable Nodes
     * @param simulated tests by its name whether a Node lives in this process, and needs no
     *     heartbeats
     */
    public record NodeLifecycle(
            Duration monitorGracePeriod, EvictionRates eviction, Predicate<String> simulated) {

        /** Describes a cluster in which every Node sends heartbeats. */
        public NodeLifecycle(Duration monitorGracePeriod, EvictionRates eviction) {
            this(monitorGracePeriod, eviction, name -> false);
        }
    }

    /** Returns these settings with Nodes that need no heartbeats. */
    public ControllerSettings withSimulatedNodes(Predicate<String> names) {
        return new ControllerSettings(
                network,
                rootCa,
                authority,
                maxConcurrentWrites,
                new NodeLifecycle(
                        nodeLifecycle.monitorGracePeriod(), nodeLifecycle.eviction(), names),
                terminatedPodThreshold,
                servesPods,
                disabled,
                plugins);
    }

    /** Returns these settings with other added plugins. */
    public ControllerSettings with(Plugins other) {
        return new ControllerSettings(
                network,
                rootCa,
                authority,
                maxConcurrentWrites,
                nodeLifecycle,
                terminatedPodThreshold,
                servesPods,
                disabled,
                other);
    }

    /** Returns these settings with more controllers disabled. */
    public ControllerSettings without(Set<String> controllers) {
        var all = new HashSet<>(disabled);
        all.addAll(controllers);
        return new ControllerSettings(
                network,
                rootCa,
                authority,
                maxConcurrentWrites,
                nodeLifecycle,
                terminatedPodThreshold,
                servesPods,
                all,
                plugins);
    }

    boolean runs(BuiltInComponent component) {
        return !disabled.contains(component.key());
    }
}
