package dev.kaptan.agent.container;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.reference.RuntimeClassResolver;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.PortMapping;
import dev.kaptan.runtime.SandboxSpec;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Sysctl;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Makes the specification that a Pod's sandbox is created from. */
public final class SandboxSpecFactory {
    private static final int LONGEST_HOSTNAME = 63;

    private final RuntimeClassResolver classes;
    private final @Nullable String hostPortAddress;

    /**
     * @param hostPortAddress where host ports listen that name no address; null for everywhere
     */
    public SandboxSpecFactory(RuntimeClassResolver classes, @Nullable String hostPortAddress) {
        this.classes = classes;
        this.hostPortAddress = hostPortAddress;
    }

    /**
     * @throws PodConfigException if the Pod's RuntimeClass cannot be found, or if it asks for a user namespace (KEP-127): no engine is asked for one yet
     */
    public SandboxSpec of(Pod pod, int attempt) {
        var spec = pod.getSpec();
        var handler = classes.handlerOf(pod);
        if (Boolean.FALSE.equals(spec.getHostUsers())) {
            throw noUserNamespace(handler);
        }
        boolean hostNetwork = PodAccessors.hostNetwork(pod);
        return new SandboxSpec(
                PodAccessors.identity(pod),
                attempt,
                hostNetwork ? null : hostname(pod),
                hostNetwork,
                Boolean.TRUE.equals(spec.getHostPID()),
                Boolean.TRUE.equals(spec.getHostIPC()),
                Boolean.TRUE.equals(spec.getShareProcessNamespace()),
                privileged(pod),
                hostNetwork ? List.of() : ports(pod, hostPortAddress),
                null,
                sysctls(pod),
                Map.of(),
                handler);
    }

    /** Root in its containers would be root on the node, which the Pod wants to rule out. */
    private static PodConfigException noUserNamespace(@Nullable String handler) {
        var who = handler == null ? "runtime" : "RuntimeClass handler \"" + handler + "\"";
        return PodConfigException.of(
                "can't set `spec.hostUsers: false`, " + who + " does not support user namespaces");
    }

    /** The Pod's name, cut to what the kernel takes, unless it chose another. */
    public static String hostname(Pod pod) {
        var chosen = pod.getSpec().getHostname();
        var name = chosen == null || chosen.isEmpty() ? pod.getMetadata().getName() : chosen;
        return name.length() <= LONGEST_HOSTNAME
                ? name
                : name.substring(0, LONGEST_HOSTNAME).replaceAll("[-.]+$", "");
    }

    /**
     * The host ports that a Pod declares.
     *
     * @param address for those that name none; null for everywhere
     */
    public static List<PortMapping> ports(Pod pod, @Nullable String address) {
        return PodContainer.all(pod).stream()
                .flatMap(container -> container.spec().getPorts().stream())
                .filter(port -> port.getHostPort() != null && port.getHostPort() > 0)
                .map(port -> mapping(port, address))
                .toList();
    }

    private static PortMapping mapping(ContainerPort port, @Nullable String address) {
        var protocol = port.getProtocol() == null ? "TCP" : port.getProtocol();
        return new PortMapping(
                PortMapping.Protocol.valueOf(protocol),
                port.getHostPort(),
                port.getContainerPort(),
                port.getHostIP() == null || port.getHostIP().isEmpty()
                        ? address
                        : port.getHostIP());
    }

    private static boolean privileged(Pod pod) {
        return PodContainer.all(pod).stream()
                .map(container -> container.spec().getSecurityContext())
                .anyMatch(own -> own != null && Boolean.TRUE.equals(own.getPrivileged()));
    }

    private static Map<String, String> sysctls(Pod pod) {
        var context = pod.getSpec().getSecurityContext();
        return context == null
                ? Map.of()
                : context.getSysctls().stream()
                        .collect(
                                Collectors.toMap(
                                        each -> SysctlAllowlist.dotted(each.getName()),
                                        Sysctl::getValue));
    }
}
