package dev.kaptan.network.policy;

import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes random changes to a cluster, from a small set of names so that policies often match Pods.
 *
 * @param localAddresses the Pod addresses on this host
 * @param remoteAddresses the Pod addresses on another host
 */
public record RandomPolicyChanges(
        SplittableRandom random,
        List<String> localAddresses,
        List<String> remoteAddresses,
        List<String> blocks) {

    private static final List<String> NAMESPACES = List.of("a", "b", "c");
    private static final List<String> VALUES = List.of("x", "y", "z");

    /** Creates a Pod for each address. */
    public void populate(ReferenceCluster cluster) {
        NAMESPACES.forEach(name -> cluster.namespaces().put(name, labels()));
        Stream.concat(localAddresses.stream(), remoteAddresses.stream())
                .forEach(address -> pod(cluster, address));
    }

    void pod(ReferenceCluster cluster, String address) {
        cluster.pods().values().removeIf(pod -> pod.getStatus().getPodIP().equals(address));
        var pod =
                new PodBuilder()
                        .withNewMetadata()
                        .withNamespace(one(NAMESPACES))
                        .withName("p" + address.replace('.', '-'))
                        .withLabels(labels())
                        .endMetadata()
                        .withNewSpec()
                        .withNodeName(localAddresses.contains(address) ? "node" : "node2")
                        .addNewContainer()
                        .withName("c")
                        .addNewPort()
                        .withName(one(List.of("web", "other")))
                        .withProtocol(protocol())
                        .withContainerPort(port())
                        .endPort()
                        .endContainer()
                        .endSpec()
                        .withNewStatus()
                        .withPodIP(address)
                        .endStatus()
                        .build();
        cluster.pods().put(ObjectKey.of(pod), pod);
    }

    public void policy(ReferenceCluster cluster) {
        var policy = policy();
        cluster.policies().put(ObjectKey.of(policy), policy);
    }

    private NetworkPolicy policy() {
        var builder =
                new NetworkPolicyBuilder()
                        .withNewMetadata()
                        .withNamespace(one(NAMESPACES))
                        .withName("n" + random.nextInt(4))
                        .endMetadata()
                        .withNewSpec()
                        .withPodSelector(selector())
                        .withPolicyTypes(
                                one(
                                        List.of(
                                                List.of(),
                                                List.of("Ingress"),
                                                List.of("Egress"),
                                                List.of("Ingress", "Egress"))));
        for (int i = random.nextInt(3); i > 0; i--) {
            builder.addNewIngress()
                    .withFrom(some(this::peer))
                    .withPorts(some(this::ruleOfPort))
                    .endIngress();
        }
        for (int i = random.nextInt(3); i > 0; i--) {
            builder.addNewEgress()
                    .withTo(some(this::peer))
                    .withPorts(some(this::ruleOfPort))
                    .endEgress();
        }
        return builder.endSpec().build();
    }

    private <T> List<T> some(Supplier<T> next) {
        return IntStream.range(0, random.nextInt(3)).mapToObj(i -> next.get()).toList();
    }

    private NetworkPolicyPeer peer() {
        var peer = new NetworkPolicyPeerBuilder();
        return switch (random.nextInt(4)) {
            case 0 -> peer.withPodSelector(selector()).build();
            case 1 -> peer.withNamespaceSelector(selector()).build();
            case 2 -> peer.withNamespaceSelector(selector()).withPodSelector(selector()).build();
            default ->
                    peer.withNewIpBlock()
                            .withCidr(one(blocks))
                            .withExcept(some(() -> one(blocks)))
                            .endIpBlock()
                            .build();
        };
    }

    private NetworkPolicyPort ruleOfPort() {
        return switch (random.nextInt(4)) {
            case 0 -> new NetworkPolicyPort(null, null, protocol());
            case 1 -> new NetworkPolicyPort(null, new IntOrString("web"), protocol());
            case 2 -> new NetworkPolicyPort(8090, new IntOrString(8081), protocol());
            default -> new NetworkPolicyPort(null, new IntOrString(port()), protocol());
        };
    }

    private LabelSelector selector() {
        return switch (random.nextInt(4)) {
            case 0 -> new LabelSelector();
            case 1 ->
                    new LabelSelectorBuilder()
                            .addNewMatchExpression()
                            .withKey("l")
                            .withOperator(one(List.of("In", "NotIn")))
                            .withValues(one(VALUES), one(VALUES))
                            .endMatchExpression()
                            .build();
            default -> new LabelSelectorBuilder().withMatchLabels(labels()).build();
        };
    }

    Map<String, String> labels() {
        return random.nextInt(5) == 0 ? Map.of() : Map.of("l", one(VALUES));
    }

    private String protocol() {
        return random.nextInt(3) == 0 ? "UDP" : "TCP";
    }

    private int port() {
        return random.nextBoolean() ? 8080 : 8085;
    }

    <T> T one(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
