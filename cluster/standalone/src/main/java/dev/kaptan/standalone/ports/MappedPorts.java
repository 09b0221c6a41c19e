package dev.kaptan.standalone.ports;

import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.datadir.PortMapping;
import dev.kaptan.standalone.engine.NodeEngine;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;

/**
 * Decides where the ports of {@code --publish} lead. As on a node's own localhost, a Pod's host
 * port comes first, then a Service, and then a server on the node's network. Pure.
 */
record MappedPorts(List<Target> targets) {
    static final MappedPorts NONE = new MappedPorts(List.of());

    /**
     * @param hostPort may differ from the mapping's, for a user who cannot listen on that
     * @param address where the host reaches the node
     * @param isOwnPort whether the host's port is the node's, so that only a load balancer's needs
     *     forwarding
     */
    record Target(
            PortMapping mapping, int hostPort, String node, String address, boolean isOwnPort) {}

    /**
     * @param hostIsFirstNode whether that node's ports are on the host's localhost anyway
     */
    static MappedPorts of(
            ClusterOptions options, IntUnaryOperator hostPorts, boolean hostIsFirstNode) {
        var names = options.nodeNames().subList(0, options.agents());
        return new MappedPorts(
                options.features().config().portMappings().stream()
                        .<Target>mapMulti((each, targets) -> {
                            int index = each.node() == null ? 0 : names.indexOf(each.node());
                            boolean own =
                                    hostIsFirstNode
                                            && index == 0
                                            && each.hostPort() == each.nodePort()
                                            && each.address().equals(PortMapping.LOCALHOST);
                            if (index >= 0) {
                                targets.accept(
                                        new Target(
                                                each,
                                                hostPorts.applyAsInt(each.hostPort()),
                                                names.get(index),
                                                addressOf(options, index),
                                                own));
                            }
                        })
                        .toList());
    }

    /** Docker publishes the host ports of several nodes on their loopback addresses. */
    private static String addressOf(ClusterOptions options, int index) {
        return options.engine() instanceof NodeEngine.Docker && options.nodes() > 1
                ? options.nodeAddress(index)
                : options.hostAddresses(index).getFirst();
    }

    List<PortForward> forwards(
            Collection<Service> services, Collection<Pod> pods, boolean loadBalancers) {
        if (targets.isEmpty()) {
            return List.of();
        }
        var ofServices =
                new PortPlanner(loadBalancers, port -> port, true)
                        .plan(services, Set.of()).stream()
                                .filter(claim ->
                                        claim.refusal() == null && claim.forward().isOnLocalhost())
                                .map(PortPlanner.Claim::forward)
                                .toList();
        // The node's own proxies serve the Services of Ingresses and Gateways, which select no
        // Pods.
        var balanced =
                services.stream()
                        .map(Service::getSpec)
                        .filter(spec -> !spec.getSelector().isEmpty())
                        .flatMap(spec -> spec.getClusterIPs().stream())
                        .collect(Collectors.toSet());
        return targets.stream()
                .<PortForward>mapMulti((target, forwards) -> {
                    var forward = forward(target, ofServices, pods);
                    if (!target.isOwnPort()
                            || (forward.servicePort() == forward.hostPort()
                                    && balanced.contains(forward.clusterIp()))) {
                        forwards.accept(forward);
                    }
                })
                .toList();
    }

    private static PortForward forward(
            Target target, List<PortForward> ofServices, Collection<Pod> pods) {
        var mapping = target.mapping();
        var service =
                ofServices.stream()
                        .filter(each ->
                                each.hostPort() == mapping.nodePort()
                                        && each.protocol().equals(mapping.protocol()))
                        .findFirst()
                        .filter(_ ->
                                pods.stream()
                                        .noneMatch(pod ->
                                                hasHostPort(pod, target)
                                                        && "Running"
                                                                .equals(
                                                                        pod.getStatus()
                                                                                .getPhase())));
        return new PortForward(
                mapping.protocol(),
                mapping.address(),
                target.hostPort(),
                service.map(PortForward::clusterIp).orElse(target.address()),
                service.map(PortForward::servicePort).orElse(mapping.nodePort()),
                service.map(PortForward::sourceRanges).orElse(List.of()));
    }

    /** Returns whether a change of a Pod may change a forward. */
    boolean concerns(Pod pod) {
        return targets.stream().anyMatch(target -> hasHostPort(pod, target));
    }

    private static boolean hasHostPort(Pod pod, Target target) {
        return target.node().equals(pod.getSpec().getNodeName())
                && pod.getSpec().getContainers().stream()
                        .flatMap(container -> container.getPorts().stream())
                        .anyMatch(port ->
                                Objects.equals(port.getHostPort(), target.mapping().nodePort())
                                        && port.getProtocol().equals(target.mapping().protocol()));
    }
}
