package dev.kaptan.agent.boot.config;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

import java.nio.file.Path;
import java.util.Set;

/**
 * Settings of the host's service proxy. Of several agents on one host one has it.
 *
 * @param enabled needs the command {@code nft}, and root or a Docker engine
 * @param table name of the nftables table that holds the rules; clusters on one host need one each
 * @param serviceCidr range of the Services' own addresses, as the gateway has it
 * @param loadBalancerCidr range that Services of type LoadBalancer get an address from, as the
 *     controllers have it; null leaves its routes to others
 * @param dnsAddress of the cluster's DNS Service, at which the host's own server answers where the
 *     Service has no endpoints
 * @param nodes that this host has; the agent's own if none is named
 * @param kubeconfig of a user who may read what the agent may not, the Pods of other nodes among
 *     it; without one the host enforces no NetworkPolicies
 * @param otherMachines whether the cluster has nodes on other machines, to whose Pods routes are
 *     kept; takes a {@code kubeconfig} that may read Nodes
 * @param allowExternalTraffic whether new connections from other interfaces than the Pod bridge
 *     reach Pods, Services, node ports and host ports; implied by {@code otherMachines}
 * @param inContainer whether the agent itself runs in a container, which has the host's network:
 *     the host is then changed through the engine, and is as before once the agent has ended
 * @param readsSecrets whether that user may read Secrets; else Ingresses are served without HTTPS
 */
@ConfigurationProperties("kaptan.agent.service-proxy")
public record ServiceProxyProperties(
        @DefaultValue("false") boolean enabled,
        @DefaultValue("kaptan") String table,
        @DefaultValue("10.96.0.0/16") String serviceCidr,
        @Nullable String loadBalancerCidr,
        @DefaultValue("10.96.0.10") String dnsAddress,
        @DefaultValue Set<String> nodes,
        @Nullable Path kubeconfig,
        @DefaultValue("false") boolean otherMachines,
        @DefaultValue("false") boolean allowExternalTraffic,
        @DefaultValue("false") boolean inContainer,
        @DefaultValue("true") boolean readsSecrets) {

    public ServiceProxyProperties {
        nodes = Set.copyOf(nodes);
    }
}
