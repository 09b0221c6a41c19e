package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.AddressClaims;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.SessionAffinityConfig;
import io.fabric8.kubernetes.api.model.SessionAffinityConfigBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A Service from {@code service-traffic.tsv}, with unique addresses and ports so that all scenarios
 * can coexist.
 *
 * @param setUp the description from the table
 */
record ServiceScenario(int number, String setUp) {

    String clusterAddress() {
        return "10.96.1." + number;
    }

    String externalAddress() {
        return "172.30.1." + number;
    }

    String balancerAddress() {
        return "172.30.2." + number;
    }

    int nodePort() {
        return 30000 + number;
    }

    /** Returns the rules of a proxy for this Service. */
    List<NftElementClaim> claims(TestFamily family, ProxySettings settings) {
        return ServiceRulePlanner.of(
                new ServicePortReader(settings, () -> "")
                        .of(family.of(service()), List.of(family.of(slice())), _ -> {}),
                AddressClaims.of(null, null));
    }

    Service service() {
        var builder =
                new ServiceBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("s" + number)
                        .endMetadata()
                        .withNewSpec()
                        .withType("LoadBalancer")
                        .withClusterIP(clusterAddress())
                        .withClusterIPs(clusterAddress())
                        .withExternalIPs(externalAddress())
                        .withInternalTrafficPolicy(policy("internalTrafficPolicy Local"))
                        .withExternalTrafficPolicy(policy("externalTrafficPolicy Local"))
                        .withLoadBalancerSourceRanges(sources())
                        .withSessionAffinity(
                                setUp.startsWith("sessionAffinity ClientIP") ? "ClientIP" : "None")
                        .withSessionAffinityConfig(affinity());
        for (var protocol : List.of("TCP", "UDP")) {
            builder.addNewPort()
                    .withName(protocol.toLowerCase(java.util.Locale.ROOT))
                    .withProtocol(protocol)
                    .withPort(80)
                    .withNodePort(nodePort())
                    .endPort();
        }
        return builder.endSpec()
                .withNewStatus()
                .withNewLoadBalancer()
                .addNewIngress()
                .withIp(balancerAddress())
                .endIngress()
                .endLoadBalancer()
                .endStatus()
                .build();
    }

    private SessionAffinityConfig affinity() {
        var seconds = Pattern.compile("timeoutSeconds (\\d+)").matcher(setUp);
        return seconds.find()
                ? new SessionAffinityConfigBuilder()
                        .withNewClientIP(Integer.valueOf(seconds.group(1)))
                        .build()
                : null;
    }

    private String policy(String phrase) {
        return setUp.contains(phrase) || setUp.startsWith("both policies Local")
                ? "Local"
                : "Cluster";
    }

    private List<String> sources() {
        if (setUp.contains("only the outside client .100")) {
            return List.of("192.168.77.100/32");
        }
        if (setUp.contains("only the node (192.168.77.1)")) {
            return List.of("192.168.77.1/32");
        }
        return setUp.contains("only the Pod network") ? List.of("10.211.0.0/16") : List.of();
    }

    EndpointSlice slice() {
        var slice =
                new EndpointSliceBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("s" + number)
                        .addToLabels("kubernetes.io/service-name", "s" + number)
                        .endMetadata()
                        .withAddressType("IPv4")
                        .withEndpoints(endpoints());
        for (var protocol : List.of("TCP", "UDP")) {
            slice.addNewPort()
                    .withName(protocol.toLowerCase(java.util.Locale.ROOT))
                    .withProtocol(protocol)
                    .withPort(setUp.contains("has no such socket") ? 8099 : TestNetwork.TARGET_PORT)
                    .endPort();
        }
        return slice.build();
    }

    private List<Endpoint> endpoints() {
        var all = new ArrayList<Endpoint>();
        if (mentions("host-network Pod of this node")) {
            all.add(endpoint(TestNetwork.NODE, "node", "ready"));
        } else if (mentions("whose address nobody has")) {
            all.add(endpoint("10.211.0.77", "node", "ready"));
        } else if (mentions("2 ready endpoints")) {
            all.add(p1("ready"));
            all.add(endpoint("10.211.0.12", "node", "ready"));
        } else if (mentions("1 ready endpoint (p1), 1 terminating that serves (p2)")) {
            all.add(p1("ready"));
            all.add(endpoint("10.211.0.12", "node", "draining"));
        } else if (mentions("1 unready endpoint (p1), 1 terminating that serves (p2)")) {
            all.add(p1("unready"));
            all.add(endpoint("10.211.0.12", "node", "draining"));
        } else if (mentions("only a terminating endpoint that still serves")
                || mentions("terminating (serving) here")) {
            all.add(p1("draining"));
        } else if (mentions("only a terminating endpoint that no longer serves")) {
            all.add(p1("terminated"));
        } else if (mentions("only an unready endpoint") || mentions("unready here")) {
            all.add(p1("unready"));
        } else if (mentions("ready endpoints here")
                || mentions("on this node")
                || mentions("ready endpoint whose Pod")
                || mentions("loadBalancerSourceRanges")) {
            all.add(p1("ready"));
        }
        if (mentions("on the other node")) {
            all.add(endpoint("10.211.1.11", "node2", "ready"));
        }
        return all;
    }

    private boolean mentions(String phrase) {
        return setUp.contains(phrase);
    }

    private static Endpoint p1(String state) {
        return endpoint("10.211.0.11", "node", state);
    }

    private static Endpoint endpoint(String address, String node, String state) {
        return new EndpointBuilder()
                .withAddresses(address)
                .withNodeName(node)
                .withNewConditions()
                .withReady(state.equals("ready"))
                .withServing(state.equals("ready") || state.equals("draining"))
                .withTerminating(state.equals("draining") || state.equals("terminated"))
                .endConditions()
                .build();
    }
}
