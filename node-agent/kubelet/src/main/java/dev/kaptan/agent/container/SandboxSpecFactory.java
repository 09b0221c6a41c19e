package dev.kaptan.agent.container;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.reference.RuntimeClassResolver;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.helpers.SysctlNames;
import dev.kaptan.runtime.PortMapping;
import dev.kaptan.runtime.SandboxSpec;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Sysctl;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Builds the runtime spec from which a Pod's sandbox is created. */
public final class SandboxSpecFactory {
    private static final int MAX_HOSTNAME_LENGTH = 63;

    private static final int MAX_FQDN_LENGTH = 64;

    private final RuntimeClassResolver classes;
    private final String clusterDomain;
    private final @Nullable String hostPortAddress;

    /**
     * @param hostPortAddress listen address for host ports without a hostIP; null for all addresses
     */
    public SandboxSpecFactory(
            RuntimeClassResolver classes, @Nullable String hostPortAddress, String clusterDomain) {
        this.clusterDomain = clusterDomain;
        this.classes = classes;
        this.hostPortAddress = hostPortAddress;
    }

    /**
     * Builds the sandbox spec of a Pod.
     *
     * @throws PodConfigException if the Pod's RuntimeClass is not found, or its hostname is too
     *     long
     */
    public SandboxSpec of(Pod pod, int attempt) {
        var spec = pod.getSpec();
        var handler = classes.handlerOf(pod);
        boolean hostNetwork = PodAccessors.usesHostNetwork(pod);
        return new SandboxSpec(
                PodAccessors.identity(pod),
                attempt,
                hostNetwork ? null : kernelHostname(pod, hostname(pod), clusterDomain),
                hostNetwork,
                Boolean.TRUE.equals(spec.getHostPID()),
                Boolean.TRUE.equals(spec.getHostIPC()),
                Boolean.TRUE.equals(spec.getShareProcessNamespace()),
                privileged(pod),
                hostNetwork ? List.of() : ports(pod, hostPortAddress),
                null,
                sysctls(pod),
                Map.of(),
                handler,
                Boolean.FALSE.equals(spec.getHostUsers()));
    }

    /**
     * Returns the Pod's hostnameOverride, or else its hostname or name, truncated to the kernel's
     * limit.
     */
    public static String hostname(Pod pod) {
        var override = pod.getSpec().getHostnameOverride();
        var chosen = override == null ? pod.getSpec().getHostname() : override;
        var name = chosen == null || chosen.isEmpty() ? pod.getMetadata().getName() : chosen;
        return name.length() <= MAX_HOSTNAME_LENGTH
                ? name
                : name.substring(0, MAX_HOSTNAME_LENGTH).replaceAll("[-.]+$", "");
    }

    /** Returns the name of a Pod below its subdomain, or null if it has none. */
    public static @Nullable String fqdn(Pod pod, String hostname, String clusterDomain) {
        var subdomain = pod.getSpec().getSubdomain();
        return subdomain == null
                        || subdomain.isEmpty()
                        || pod.getSpec().getHostnameOverride() != null
                ? null
                : "%s.%s.%s.svc.%s"
                        .formatted(
                                hostname,
                                subdomain,
                                pod.getMetadata().getNamespace(),
                                clusterDomain);
    }

    /**
     * Returns what {@code hostname} prints in a Pod, which follows {@code setHostnameAsFQDN}.
     *
     * @throws PodConfigException if the name is too long for the kernel
     */
    public static String kernelHostname(Pod pod, String hostname, String clusterDomain) {
        var fqdn = fqdn(pod, hostname, clusterDomain);
        if (fqdn == null
                || !Boolean.TRUE.equals(pod.getSpec().getSetHostnameAsFQDN())
                || PodAccessors.usesHostNetwork(pod)) {
            return hostname;
        }
        if (fqdn.length() > MAX_FQDN_LENGTH) {
            throw PodConfigException.of(
                    "failed to construct FQDN from pod hostname and cluster domain, FQDN %s is too long (%d characters is the max, %d characters requested)"
                            .formatted(fqdn, MAX_FQDN_LENGTH, fqdn.length()));
        }
        return fqdn;
    }

    /**
     * Returns the host ports that a Pod declares.
     *
     * @param address the listen address for ports without a hostIP; null for all addresses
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
                                        each -> SysctlNames.normalize(each.getName()),
                                        Sysctl::getValue));
    }
}
