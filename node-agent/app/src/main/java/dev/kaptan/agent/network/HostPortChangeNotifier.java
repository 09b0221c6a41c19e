package dev.kaptan.agent.network;

import dev.kaptan.agent.container.SandboxSpecFactory;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.PodIps;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.network.proxy.PodHostPort;

import io.fabric8.kubernetes.api.model.HostIP;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Reports changes to the host ports of a node's Pods. Only Pods that have an IP address and have
 * not terminated hold ports.
 *
 * @param hostAddress address for ports without a hostIP; null for all addresses
 * @param nodeAddress the address in the status of the node's Pods, where those ports are served too
 * @param sink receives a Pod's UID and all of its ports
 */
public record HostPortChangeNotifier(
        @Nullable String hostAddress,
        String nodeAddress,
        BiConsumer<String, List<PodHostPort>> sink)
        implements InformerEventHandler<Pod> {

    @Override
    public void added(Pod pod) {
        report(pod, List.of(), ports(pod));
    }

    @Override
    public void updated(Pod before, Pod after) {
        report(after, ports(before), ports(after));
    }

    @Override
    public void deleted(Pod last) {
        report(last, ports(last), List.of());
    }

    private void report(Pod pod, List<PodHostPort> before, List<PodHostPort> after) {
        if (!before.equals(after)) {
            sink.accept(pod.getMetadata().getUid(), after);
        }
    }

    private List<PodHostPort> ports(Pod pod) {
        var status = pod.getStatus();
        if (status == null
                || status.getPodIP() == null
                || "Succeeded".equals(status.getPhase())
                || "Failed".equals(status.getPhase())
                || Boolean.TRUE.equals(pod.getSpec().getHostNetwork())) {
            return List.of();
        }
        return PodIps.of(pod).stream().flatMap(address -> ports(pod, address)).toList();
    }

    private Stream<PodHostPort> ports(Pod pod, String podAddress) {
        var shared =
                Stream.concat(
                                Stream.of(nodeAddress),
                                pod.getStatus().getHostIPs().stream().map(HostIP::getIp))
                        .filter(each -> IpFamily.of(each) == IpFamily.of(podAddress))
                        .findFirst()
                        .orElse(null);
        return SandboxSpecFactory.ports(pod, hostAddress).stream()
                .map(port ->
                        new PodHostPort(
                                port.protocol().name().toLowerCase(Locale.ROOT),
                                port.hostIp(),
                                port.hostPort(),
                                podAddress,
                                port.containerPort(),
                                hostAddress != null && hostAddress.equals(port.hostIp())
                                        ? shared
                                        : null));
    }
}
