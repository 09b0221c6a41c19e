package dev.kaptan.controller;

import dev.kaptan.client.election.LeaderElectionSettings;
import dev.kaptan.controller.certificates.ClusterSigningCa;
import dev.kaptan.controller.nodelifecycle.EvictionRates;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.service.FileLimit;
import dev.kaptan.service.HostName;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The configuration properties of the controller service.
 *
 * @param clusterCidr the range from which Nodes get their Pod CIDRs, or one range of each IP family
 *     with a comma between them
 * @param loadBalancerCidr the range from which Services of type LoadBalancer get an IP, or one of
 *     each IP family with a comma between them; null leaves them to an external controller
 * @param clusterDns the cluster IP of the Service {@code kube-system/kube-dns}, which is created if
 *     missing; null creates none
 * @param rootCa the PEM file published in every namespace as {@code kube-root-ca.crt}; null
 *     publishes none
 * @param maxConcurrentWrites the maximum number of concurrent writes across all controllers
 * @param nodeMonitorGracePeriod how long a Node may go without a heartbeat before it is considered
 *     unreachable
 * @param nodeEvictionRate the number of Nodes per second whose Pods are evicted in a healthy zone
 * @param secondaryNodeEvictionRate the same rate in an unhealthy zone
 * @param unhealthyZoneThreshold the fraction of NotReady Nodes at which a zone is unhealthy
 * @param largeClusterSizeThreshold no Pods are evicted in an unhealthy zone with at most this many
 *     Nodes
 * @param terminatedPodThreshold how many terminated Pods are kept before the oldest are deleted
 * @param leaderElect whether to acquire the Lease {@code kube-system/kube-controller-manager};
 *     false only if no second instance of this service can run
 * @param disable the controllers to turn off, by their names in kube-controller-manager, or
 *     ingress, gateway, servicelb and local-storage
 */
@ConfigurationProperties("kaptan.controller")
public record ControllerProperties(
        @DefaultValue("10.244.0.0/16") String clusterCidr,
        @Nullable String loadBalancerCidr,
        @Nullable String clusterDns,
        @Nullable Path rootCa,
        @Nullable ClusterSigning clusterSigning,
        @DefaultValue("48") int maxConcurrentWrites,
        @DefaultValue("50s") Duration nodeMonitorGracePeriod,
        @DefaultValue("0.1") double nodeEvictionRate,
        @DefaultValue("0.01") double secondaryNodeEvictionRate,
        @DefaultValue("0.55") double unhealthyZoneThreshold,
        @DefaultValue("50") int largeClusterSizeThreshold,
        @DefaultValue("12500") int terminatedPodThreshold,
        @DefaultValue("true") boolean leaderElect,
        @DefaultValue Set<String> disable) {
    public ControllerProperties {
        requireRange("cluster-cidr", clusterCidr, IpPrefix::parseOnePerFamily);
        disable = Set.copyOf(disable);
        if (loadBalancerCidr != null) {
            requireRange("load-balancer-cidr", loadBalancerCidr, IpPrefix::parseOnePerFamily);
        }
        if (rootCa != null) {
            requireFile("root-ca", rootCa, "the PEM file of the cluster's CA");
        }
        requirePositive("max-concurrent-writes", maxConcurrentWrites);
        requirePositive("terminated-pod-threshold", terminatedPodThreshold);
        if (nodeMonitorGracePeriod.compareTo(Duration.ofSeconds(5)) < 0) {
            throw new IllegalArgumentException(
                    "kaptan.controller.node-monitor-grace-period: "
                            + nodeMonitorGracePeriod.toSeconds()
                            + " s is too short, use at least 5s");
        }
    }

    /**
     * The CA that signs CertificateSigningRequests. If absent, an external signer must do so.
     *
     * @param certificate the PEM file of the CA
     * @param key the PEM file of its private key
     * @param duration the validity of certificates that do not request a shorter one
     */
    public record ClusterSigning(
            Path certificate, Path key, @DefaultValue("365d") Duration duration) {
        public ClusterSigning {
            requireFile("cluster-signing.certificate", certificate, "the PEM file of a CA");
            requireFile("cluster-signing.key", key, "the PEM file of the CA's private key");
        }

        private ClusterSigningCa authority() throws IOException {
            return ClusterSigningCa.read(certificate, key, duration, new SecureRandom());
        }
    }

    private static void requireFile(String property, @Nullable Path file, String desired) {
        if (file == null || !Files.isReadable(file)) {
            throw new IllegalArgumentException(
                    "kaptan.controller."
                            + property
                            + ": "
                            + (file == null ? "it is missing" : file + " cannot be read")
                            + "; specify "
                            + desired);
        }
    }

    /**
     * Converts the properties to controller settings.
     *
     * @throws IOException if a certificate file cannot be read
     */
    public ControllerSettings settings() throws IOException {
        return new ControllerSettings(
                new ControllerSettings.Network(
                        IpPrefix.parseOnePerFamily(clusterCidr),
                        loadBalancerCidr == null
                                ? null
                                : IpPrefix.parseOnePerFamily(loadBalancerCidr),
                        clusterDns),
                rootCa == null ? null : FileLimit.SETTINGS.readString(rootCa),
                clusterSigning == null ? null : clusterSigning.authority(),
                maxConcurrentWrites,
                new ControllerSettings.NodeLifecycle(
                        nodeMonitorGracePeriod,
                        new EvictionRates(
                                nodeEvictionRate,
                                secondaryNodeEvictionRate,
                                unhealthyZoneThreshold,
                                largeClusterSizeThreshold)),
                terminatedPodThreshold,
                true,
                disable,
                Plugins.NONE);
    }

    /** Returns the settings of leader election with a new identity, or null if it is off. */
    public @Nullable LeaderElectionSettings election() {
        return leaderElect
                ? LeaderElectionSettings.upstream(
                        "kube-system",
                        ControllerManager.IDENTITY.name(),
                        HostName.get() + "_" + UUID.randomUUID())
                : null;
    }

    private static void requireRange(String property, String range, Consumer<String> parser) {
        try {
            parser.accept(range);
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException(
                    "kaptan.controller." + property + ": " + malformed.getMessage(), malformed);
        }
    }

    private static void requirePositive(String property, int value) {
        if (value <= 0) {
            throw new IllegalArgumentException(
                    "kaptan.controller." + property + ": " + value + " is not a positive number");
        }
    }
}
