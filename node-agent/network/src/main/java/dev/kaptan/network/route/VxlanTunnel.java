package dev.kaptan.network.route;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.network.proxy.IpAddresses;

import java.io.IOException;
import java.net.NetworkInterface;
import java.util.HexFormat;
import java.util.List;

/**
 * This host's VXLAN device (RFC 7348) for the Pods of one IP family. Its MAC address is derived
 * from the host's IP address, so hosts need not exchange any tunnel settings.
 *
 * @param device the device name
 * @param vni the VXLAN network identifier, the same on all hosts of a cluster
 * @param hostAddress this host's address, which peers send to
 * @param source the source address that remote Pods see for this host's processes; never a Pod's IP
 * @param mtu the tunnel's MTU in bytes
 */
record VxlanTunnel(String device, int vni, String hostAddress, String source, int mtu) {

    static final int PORT = PodNetworkMode.VXLAN_PORT;

    /** The size of the Ethernet, VXLAN and UDP headers added to each packet. */
    private static final int OVERHEAD = 30;

    /** The kernel's limit for interface names. */
    private static final int MAX_NAME_LENGTH = 15;

    /**
     * Derives this host's tunnel settings.
     *
     * @param podNetwork the cluster's Pod CIDR
     * @param range this host's Pod CIDR
     * @param lowerMtu the MTU of the underlay network
     */
    static VxlanTunnel of(
            String serviceTable,
            String podNetwork,
            String hostAddress,
            String range,
            int lowerMtu) {
        var last = IpAddresses.last(range);
        return new VxlanTunnel(
                device(serviceTable, IpFamily.of(podNetwork)),
                IpAddresses.id(IpAddresses.first(podNetwork)) >>> 8,
                hostAddress,
                // The source address is the last one in this host's Pod CIDR, or the first one if
                // the last is the Pod network's broadcast address.
                last.equals(IpAddresses.last(podNetwork)) ? IpAddresses.first(range) : last,
                lowerMtu - OVERHEAD - IpFamily.of(hostAddress).select(20, 40));
    }

    /**
     * Derives the device name from the cluster's nftables table name, so that each cluster has its
     * own device.
     */
    static String device(String serviceTable, IpFamily family) {
        var name = serviceTable + family.select("", "_v6");
        return name.length() <= MAX_NAME_LENGTH ? name : "kaptan_%08x".formatted(name.hashCode());
    }

    /**
     * Returns the MAC address of a host's VXLAN device: a fixed prefix followed by the {@link
     * IpAddresses#id} of the host.
     */
    static String hardwareAddress(String hostAddress) {
        return "ae:4b:" + HexFormat.ofDelimiter(":").formatHex(bytes(IpAddresses.id(hostAddress)));
    }

    private static byte[] bytes(int number) {
        return new byte[] {
            (byte) (number >> 24), (byte) (number >> 16), (byte) (number >> 8), (byte) number
        };
    }

    /** Returns whether the device exists with the expected addresses. */
    boolean isConfigured() throws IOException {
        var found = NetworkInterface.getByName(device);
        return found != null
                && found.getHardwareAddress() != null
                && HexFormat.ofDelimiter(":")
                        .formatHex(found.getHardwareAddress())
                        .equals(hardwareAddress(hostAddress))
                && found.inetAddresses()
                        .filter(address -> !address.isLinkLocalAddress())
                        .map(address -> IpAddress.of(address).toString())
                        .toList()
                        .equals(List.of(source));
    }

    /**
     * Returns the command that creates the device. MAC learning is off, because {@link #entries}
     * configures each peer.
     */
    List<String> create() {
        return command(
                "ip link add %s address %s type vxlan id %d local %s dstport %d nolearning",
                device, hardwareAddress(hostAddress), vni, hostAddress, PORT);
    }

    List<String> address() {
        return command(
                "ip address replace %s dev %s%s",
                source, device, IpFamily.of(source).select("", " nodad"));
    }

    List<String> linkUp() {
        return command("ip link set %s mtu %d up", device, mtu);
    }

    /** Returns the commands that add a peer's neighbor and FDB entries. */
    List<List<String>> entries(String peer) {
        var hardware = hardwareAddress(peer);
        return List.of(
                command(
                        "ip neighbour replace %s lladdr %s dev %s nud permanent",
                        gateway(peer), hardware, device),
                command("bridge fdb replace %s dev %s dst %s", hardware, device, peer));
    }

    /** Returns the commands that undo {@link #entries}. */
    List<List<String>> deleteEntries(String peer) {
        var hardware = hardwareAddress(peer);
        return List.of(
                command("ip neighbour delete %s dev %s", gateway(peer), device),
                command("bridge fdb delete %s dev %s dst %s", hardware, device, peer));
    }

    /** Returns the next-hop arguments for a route to a peer's Pods. */
    List<String> nextHop(String peer) {
        return command("via %s dev %s onlink", gateway(peer), device);
    }

    /** Returns the address of a peer's neighbor entry, which must be of the Pods' family. */
    private String gateway(String peer) {
        int id = IpAddresses.id(peer);
        return IpFamily.of(source)
                .select(
                        IpAddress.ofInt(id).toString(),
                        "fe80::%x:%x".formatted(id >>> 16, id & 0xffff));
    }

    private static List<String> command(String text, Object... values) {
        return List.of(text.formatted(values).split(" "));
    }
}
