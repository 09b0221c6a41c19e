package dev.kaptan.agent.config;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * Settings of the host's service proxy. Only one of several agents on a host runs it.
 *
 * @param enabled whether this agent runs the proxy; requires {@code nft}, and root or a Docker
 *     engine
 * @param table name of the nftables table with the rules; must differ between clusters on one host
 * @param serviceCidr range of cluster IPs, as configured in the gateway
 * @param loadBalancerCidr address range for LoadBalancer Services, as configured in the
 *     controllers; null to leave its routes unmanaged
 * @param dnsAddress address of the cluster DNS Service; the host's own server responds there while
 *     the Service has no endpoints
 * @param dnsHosts further names of the cluster DNS, each {@code ADDRESS NAME}; the address {@code
 *     host-gateway} is the host's
 * @param nodes the nodes on this host; defaults to the agent's own
 * @param kubeconfig credentials that may read more than the agent, including the Pods of other
 *     nodes; without them the host enforces no NetworkPolicies
 * @param multiHost whether the cluster has nodes on other hosts, whose Pods need routes; requires a
 *     {@code kubeconfig} that may read Nodes
 * @param nodeCidr the range between nodes that have their own network namespaces on one host, whose
 *     first address is the host's; or one of each IP family
 * @param allowExternalTraffic whether new connections from interfaces other than the Pod bridge
 *     reach Pods, Services, node ports and host ports; implied by {@code multiHost}
 * @param inContainer whether the agent runs in a container on the host network; it then configures
 *     the host through the engine and reverts the changes on exit
 * @param readsSecrets whether the {@code kubeconfig} user may read Secrets; otherwise Ingresses are
 *     served without HTTPS
 * @param allServices false to leave Services to another proxy, except those of the cluster DNS,
 *     Ingresses and Gateways
 */
@ConfigurationProperties("kaptan.agent.service-proxy")
public record ServiceProxyProperties(
        @DefaultValue("false") boolean enabled,
        @DefaultValue("kaptan") String table,
        @DefaultValue("10.96.0.0/16") String serviceCidr,
        @Nullable String loadBalancerCidr,
        @DefaultValue("10.96.0.10") String dnsAddress,
        @DefaultValue List<String> dnsHosts,
        @DefaultValue Set<String> nodes,
        @Nullable Path kubeconfig,
        @DefaultValue("false") boolean multiHost,
        @Nullable String nodeCidr,
        @DefaultValue("false") boolean allowExternalTraffic,
        @DefaultValue("false") boolean inContainer,
        @DefaultValue("true") boolean readsSecrets,
        @DefaultValue("true") boolean allServices) {

    public ServiceProxyProperties {
        dnsHosts = List.copyOf(dnsHosts);
        nodes = Set.copyOf(nodes);
    }

    /** Returns whether some nodes have another network stack. */
    public boolean hasRemoteNodes() {
        return multiHost || nodeCidr != null;
    }
}
