package dev.kaptan.controller;

import dev.kaptan.controller.certificates.ClusterSigningCa;
import dev.kaptan.controller.nodeipam.CidrBlock;
import dev.kaptan.controller.nodelifecycle.EvictionRates;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;

/**
 * What an operator may set.
 *
 * @param clusterCidr the range that Nodes get their Pod ranges from
 * @param loadBalancerCidr the range that Services of type LoadBalancer get an address from; null
 *     leaves them to somebody else's controller
 * @param clusterDns address of the Service {@code kube-system/kube-dns}, which is made if there is
 *     none; null makes none
 * @param rootCa PEM file published in every namespace as {@code kube-root-ca.crt}; null publishes
 *     none
 * @param clusterSigning the CA that signs CertificateSigningRequests; null leaves them to somebody
 *     else
 * @param writesAtOnce how many writes may be in flight over all controllers
 * @param nodeMonitorGracePeriod how long a Node may be silent before it counts as lost
 * @param nodeEvictionRate how many Nodes of a healthy zone lose their Pods in a second
 * @param secondaryNodeEvictionRate how many of an unhealthy one do
 * @param unhealthyZoneThreshold the part of a zone's Nodes that makes it unhealthy when it is lost
 * @param largeClusterSizeThreshold in an unhealthy zone of no more Nodes all keep their Pods
 * @param terminatedPodThreshold how many finished Pods are kept before the oldest are deleted
 * @param leaderElect whether to wait for the Lease {@code kube-system/kube-controller-manager};
 *     false only where no second process of this service can run
 */
@ConfigurationProperties("kaptan.controller")
public record ControllerProperties(
        @DefaultValue("10.244.0.0/16") String clusterCidr,
        @Nullable String loadBalancerCidr,
        @Nullable String clusterDns,
        @Nullable Path rootCa,
        @Nullable ClusterSigning clusterSigning,
        @DefaultValue("48") int writesAtOnce,
        @DefaultValue("50s") Duration nodeMonitorGracePeriod,
        @DefaultValue("0.1") double nodeEvictionRate,
        @DefaultValue("0.01") double secondaryNodeEvictionRate,
        @DefaultValue("0.55") double unhealthyZoneThreshold,
        @DefaultValue("50") int largeClusterSizeThreshold,
        @DefaultValue("12500") int terminatedPodThreshold,
        @DefaultValue("true") boolean leaderElect) {
    public ControllerProperties {
        requireRange("cluster-cidr", clusterCidr);
        if (loadBalancerCidr != null) {
            requireRange("load-balancer-cidr", loadBalancerCidr);
        }
        if (rootCa != null) {
            requireFile("root-ca", rootCa, "the PEM file of the cluster's CA");
        }
        requirePositive("writes-at-once", writesAtOnce);
        requirePositive("terminated-pod-threshold", terminatedPodThreshold);
        if (nodeMonitorGracePeriod.compareTo(Duration.ofSeconds(5)) < 0) {
            throw new IllegalArgumentException(
                    "kaptan.controller.node-monitor-grace-period: "
                            + nodeMonitorGracePeriod.toSeconds()
                            + " s is too short, give at least 5s");
        }
    }

    /**
     * @param certificate PEM file of the CA
     * @param key PEM file of its private key
     * @param duration how long certificates last that ask for no shorter time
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

    private static void requireFile(String property, @Nullable Path file, String wanted) {
        if (file == null || !Files.isReadable(file)) {
            throw new IllegalArgumentException(
                    "kaptan.controller."
                            + property
                            + ": "
                            + (file == null ? "it is missing" : file + " cannot be read")
                            + "; give "
                            + wanted);
        }
    }

    /**
     * The settings of the controllers themselves.
     *
     * @throws IOException if a file of certificates cannot be read
     */
    ControllerSettings settings() throws IOException {
        return new ControllerSettings(
                CidrBlock.parse(clusterCidr),
                loadBalancerCidr == null ? null : CidrBlock.parse(loadBalancerCidr),
                clusterDns,
                rootCa == null ? null : Files.readString(rootCa),
                clusterSigning == null ? null : clusterSigning.authority(),
                writesAtOnce,
                nodeMonitorGracePeriod,
                new EvictionRates(
                        nodeEvictionRate,
                        secondaryNodeEvictionRate,
                        unhealthyZoneThreshold,
                        largeClusterSizeThreshold),
                terminatedPodThreshold);
    }

    private static void requireRange(String property, String range) {
        try {
            CidrBlock.parse(range);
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
