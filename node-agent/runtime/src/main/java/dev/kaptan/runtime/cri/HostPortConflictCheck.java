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
 * Refuses host ports that are in use. The CNI plug-in {@code portmap} would redirect them from
 * their current process.
 */
final class HostPortConflictCheck {

    private static final String EVERYWHERE = "0.0.0.0";

    private final Supplier<List<PodSandbox>> sandboxes;

    /**
     * @param sandboxes of all nodes on the engine, which share the host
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
            if (taken.stream().anyMatch(other -> clash(port, other)) || isListenedOn(port)) {
                throw ContainerRuntimeException.of(
                        Kind.START,
                        "%s port %s:%d of the host: port is already allocated"
                                .formatted(port.protocol(), address(port), port.hostPort()));
            }
        }
    }

    private static boolean clash(PortMapping port, dev.kaptan.cri.api.Cri.PortMapping other) {
        return port.hostPort() == other.getHostPort()
                && port.protocol().name().equals(other.getProtocol().name())
                && (address(port).equals(EVERYWHERE)
                        || isEverywhere(other.getHostIp())
                        || other.getHostIp().equals(port.hostIp()));
    }

    private static String address(PortMapping port) {
        return port.hostIp() == null || isEverywhere(port.hostIp()) ? EVERYWHERE : port.hostIp();
    }

    private static boolean isEverywhere(String address) {
        return address.isEmpty() || address.equals(EVERYWHERE) || address.equals("::");
    }

    private static boolean isListenedOn(PortMapping port) {
        var address = new InetSocketAddress(address(port), port.hostPort());
        try {
            switch (port.protocol()) {
                case TCP -> {
                    try (var socket = new ServerSocket()) {
                        socket.bind(address);
                    }
                }
                case UDP -> new DatagramSocket(address).close();
                case SCTP -> {} // the JDK on this host may lack it
            }
            return false;
        } catch (IOException e) {
            return true;
        }
    }
}
