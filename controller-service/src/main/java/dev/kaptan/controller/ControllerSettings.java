package dev.kaptan.controller;

import dev.kaptan.controller.certificates.ClusterSigningCa;
import dev.kaptan.controller.nodeipam.CidrBlock;
import dev.kaptan.controller.nodelifecycle.EvictionRates;

import org.jspecify.annotations.Nullable;

import java.time.Duration;

/**
 * How the controllers work, whoever runs them.
 *
 * @param clusterCidr the range that Nodes get their Pod ranges from
 * @param loadBalancerCidr the range that Services of type LoadBalancer get an address from; null
 *     runs neither their controller nor those of Ingresses and Gateways
 * @param clusterDns address of the Service {@code kube-system/kube-dns}; null makes none
 * @param rootCa PEM text published in every namespace as {@code kube-root-ca.crt}; null publishes
 *     none
 * @param authority signs CertificateSigningRequests; null leaves them unsigned
 * @param writesAtOnce how many writes may be in flight over all controllers
 * @param nodeMonitorGracePeriod how long a Node may be silent before it counts as lost
 * @param nodeEviction at which rates lost Nodes lose their Pods
 * @param terminatedPodThreshold how many finished Pods are kept before the oldest are deleted
 */
public record ControllerSettings(
        CidrBlock clusterCidr,
        @Nullable CidrBlock loadBalancerCidr,
        @Nullable String clusterDns,
        @Nullable String rootCa,
        @Nullable ClusterSigningCa authority,
        int writesAtOnce,
        Duration nodeMonitorGracePeriod,
        EvictionRates nodeEviction,
        int terminatedPodThreshold) {}
