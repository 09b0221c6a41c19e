package dev.kaptan.runtime.embedded;

import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.linux.BridgeDevice;
import dev.kaptan.linux.Rootless;
import dev.kaptan.runtime.host.HostIpv6;
import dev.kaptan.runtime.host.HostMounts;
import dev.kaptan.runtime.host.HostNetworks;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.Program;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The network between the nodes of an embedded engine (ADR 103): a bridge on the host, which is the
 * first node, and a network namespace for each further node. Like the engine, it outlives this
 * process. Every method is idempotent, and completes the work of an interrupted call.
 */
public final class NodeNetwork {
    private final EngineDirectoryLayout files;

    public NodeNetwork(Path engineDirectory) {
        this.files = new EngineDirectoryLayout(engineDirectory);
    }

    /** Returns the network's IPv4 CIDR, or null if the nodes share the host's network. */
    public @Nullable IpPrefix range() {
        try {
            return PodCidrAllocator.readRecorded(files.nodeRange());
        } catch (IOException e) {
            throw EngineSetupErrors.of(e, files.directory());
        }
    }

    /** Chooses a free {@link #range}, unless there is one. The engine's next start takes it up. */
    public void claim(HostNetworks host) throws IOException {
        if (range() == null) {
            var range =
                    PodCidrAllocator.ofHost()
                            .claims()
                            .claimFirst(
                                    host.usable(HostNetworks.NODE_CANDIDATES), files.directory());
            if (range == null) {
                throw EngineSetupErrors.unavailable(
                        "no range of addresses is free for the nodes: use --nodes 1");
            }
            DurableFiles.write(files.nodeRange(), range + "\n");
        }
    }

    /** Returns the address of the node at a zero-based index. The first is the host's. */
    public static IpAddress address(IpPrefix range, int index) {
        return range.at(index + 1);
    }

    /**
     * Connects these nodes, and removes the namespaces of all others.
     *
     * @param ranges one for each IP family
     * @throws IOException if a program is missing or fails
     */
    public void start(List<String> nodes, List<IpPrefix> ranges) throws IOException {
        if (ranges.getLast().family() == IpFamily.IPV6) {
            HostIpv6.CURRENT.keepRouterAdvertisements();
        }
        if (NetworkInterface.getByInetAddress(address(ranges.getLast(), 0).toInetAddress())
                == null) {
            BridgeDevice.remove(files.nodeBridge());
            if (!BridgeDevice.create(files.nodeBridge(), ranges)) {
                throw new IOException("cannot create the bridge between the nodes: run as root");
            }
        }
        removeNamespacesExcept(nodes);
        for (int i = 1; i < nodes.size(); i++) {
            createNamespace(nodes.get(i));
            connect(nodes.get(i), i, ranges);
        }
    }

    private void createNamespace(String node) throws IOException {
        var sysfs = Files.createDirectories(sysfs(node));
        // The root of a Pod's user namespace must reach its root file system.
        Files.setPosixFilePermissions(files.state(), PosixFilePermissions.fromString("rwx--x--x"));
        var namespace = files.namespace(node);
        if (!Files.exists(namespace)) {
            Files.createFile(namespace);
        }
        if (!HostMounts.isMountPoint(namespace)) {
            require(List.of("unshare", "--net=" + namespace, "true"), "");
        }
        if (!HostMounts.isMountPoint(sysfs)) {
            require(
                    inNamespace(node, List.of("mount", "-t", "sysfs", "sysfs", sysfs.toString())),
                    "");
        }
    }

    private void connect(String node, int index, List<IpPrefix> ranges) throws IOException {
        var inside = new StringBuilder();
        if (!Files.exists(sysfs(node).resolve("class/net/eth0"))) {
            var mtu = Rootless.isEntered() ? " mtu " + Rootless.MTU : "";
            inside.append(
                    "link add eth0%s type veth peer name %s%s netns %d\n"
                            .formatted(mtu, veth(node), mtu, ProcessHandle.current().pid()));
        }
        inside.append("link set lo up\nlink set eth0 up\n");
        for (var range : ranges) {
            inside.append(
                    "address replace %s/%d dev eth0 %s\nroute replace default via %s\n"
                            .formatted(
                                    address(range, index),
                                    range.prefix(),
                                    range.family().select("", "nodad"),
                                    address(range, 0)));
        }
        var batch = List.of(ip(), "-batch", "-");
        require(inNamespace(node, batch), inside.toString());
        // A connection to a node port of the host may return to the node that opened it.
        require(
                batch,
                """
                link set %1$s up
                link set %2$s master %1$s up
                link set %2$s type bridge_slave hairpin on
                """
                        .formatted(files.nodeBridge(), veth(node)));
    }

    /** Returns the host's end of a node's link. Network managers leave such names alone. */
    private String veth(String node) {
        return "veth%08x".formatted(files.namespace(node).toString().hashCode());
    }

    /** Returns a command line that runs another in a node's network namespace. */
    public List<String> inNamespace(String node, List<String> command) {
        return Stream.concat(
                        Stream.of("nsenter", "--net=" + files.namespace(node)), command.stream())
                .toList();
    }

    /** Returns the mount point of the sysfs that shows a node's network interfaces. */
    public Path sysfs(String node) {
        return files.namespace(node).resolveSibling("sys");
    }

    private String ip() {
        return EngineBinaries.program(
                "ip",
                new NetworkToolsFetcher(NetworkToolsFetcher.directory(files.directory())).bin());
    }

    private static void require(List<String> command, String input) throws IOException {
        var result = Program.of(command).input(input.getBytes(StandardCharsets.UTF_8)).run();
        if (!result.succeeded()) {
            throw new IOException(
                    "cannot give the nodes their own networks, which needs root, iproute2 and"
                            + " util-linux: "
                            + String.join("; ", result.lines()));
        }
    }

    private void removeNamespacesExcept(List<String> kept) throws IOException {
        for (var node :
                Objects.requireNonNullElse(files.namespaces().toFile().list(), new String[0])) {
            if (!kept.contains(node)) {
                Program.of(ip(), "link", "delete", veth(node))
                        .run(); // the kernel would take its time
                HostMounts.detachBelow(files.namespaces().resolve(node));
                Files.deleteIfExists(sysfs(node));
                Files.deleteIfExists(files.namespace(node));
                Files.delete(files.namespaces().resolve(node));
            }
        }
    }

    /** Removes the namespaces, the bridge and its rules, but keeps the range. */
    void stop() throws IOException {
        removeNamespacesExcept(List.of());
        if (BridgeDevice.remove(files.nodeBridge())) {
            new IptablesCleaner(files.iptables()).removeDevice(files.nodeBridge());
            new IptablesCleaner(files.ip6tables()).removeDevice(files.nodeBridge());
        }
        var range = range();
        if (range != null) { // the service proxy adds these rules beside a VPN
            for (var each : IpPrefix.parseOnePerFamily(ClusterIpFamily.DUAL.podRanges(range))) {
                Program.of(
                                ip(),
                                each.family().select("-4", "-6"),
                                "rule",
                                "delete",
                                "to",
                                each.toString(),
                                "lookup",
                                "main")
                        .run();
            }
        }
    }

    /** Removes the network and releases its range. */
    public void remove() throws IOException {
        stop();
        var range = range();
        if (range != null) {
            PodCidrAllocator.ofHost().claims().release(range, files.directory());
        }
        Files.deleteIfExists(files.nodeRange());
    }
}
