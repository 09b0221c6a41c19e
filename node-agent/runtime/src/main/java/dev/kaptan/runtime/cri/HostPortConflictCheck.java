package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.PodSandbox;
import dev.kaptan.cri.api.Cri.PodSandboxState;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.PortMapping;
import dev.kaptan.runtime.SandboxSpec;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.function.Supplier;

/**
 * Rejects host ports that are already in use. Otherwise the {@code portmap} CNI plugin would take
 * their traffic from the current user.
 */
final class HostPortConflictCheck {

    private static final String ANY_ADDRESS = "0.0.0.0";

    private final Supplier<List<PodSandbox>> sandboxes;

    /**
     * Creates the check.
     *
     * @param sandboxes supplies the sandboxes of all nodes that share the network stack
     */
    HostPortConflictCheck(Supplier<List<PodSandbox>> sandboxes) {
        this.sandboxes = sandboxes;
    }

    void check(SandboxSpec spec) {
        if (spec.hostPorts().isEmpty()) {
            return;
        }
        List<dev.kaptan.cri.api.Cri.PortMapping> taken =
                sandboxes.get().stream()
                        .filter(found -> found.getState() == PodSandboxState.SANDBOX_READY)
                        .flatMap(found -> CriSandboxConfigFactory.ports(found).stream())
                        .toList();
        for (PortMapping port : spec.hostPorts()) {
            if (taken.stream().anyMatch(other -> conflicts(port, other)) || isBound(port)) {
                throw ContainerRuntimeException.of(
                        Kind.START,
                        "%s port %s:%d of the host: port is already allocated"
                                .formatted(port.protocol(), address(port), port.hostPort()));
            }
        }
    }

    private static boolean conflicts(PortMapping port, dev.kaptan.cri.api.Cri.PortMapping other) {
        return port.hostPort() == other.getHostPort()
                && port.protocol().name().equals(other.getProtocol().name())
                && (address(port).equals(ANY_ADDRESS)
                        || isWildcard(other.getHostIp())
                        || other.getHostIp().equals(port.hostIp()));
    }

    private static String address(PortMapping port) {
        return port.hostIp() == null || isWildcard(port.hostIp()) ? ANY_ADDRESS : port.hostIp();
    }

    private static boolean isWildcard(String address) {
        return address.isEmpty() || address.equals(ANY_ADDRESS) || address.equals("::");
    }

    private static boolean isBound(PortMapping port) {
        var address = new InetSocketAddress(address(port), port.hostPort());
        try {
            switch (port.protocol()) {
                case TCP -> {
                    try (var socket = new ServerSocket()) {
                        socket.bind(address);
                    }
                }
                case UDP -> new DatagramSocket(address).close();
                case SCTP -> {} // the JDK on this host may not support SCTP
            }
            return false;
        } catch (IOException e) {
            return true;
        }
    }
}
