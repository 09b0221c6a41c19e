package dev.kaptan.network.route;

import dev.kaptan.network.proxy.Ipv4Addresses;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.HexFormat;
import java.util.List;

/**
 * This machine's end of the tunnels to others: a VXLAN device (RFC 7348). Whatever another machine
 * has to know of it follows from this machine's address, so that machines exchange nothing.
 *
 * @param device its name
 * @param network the VXLAN network identifier, the same on all machines of a cluster
 * @param machine address of this machine, at which the others send
 * @param source address that far Pods see of programs on this machine; no Pod has it
 * @param mtu size in bytes of the largest packet that passes
 */
record VxlanTunnel(String device, int network, String machine, String source, int mtu) {

    /** Linux's own port for VXLAN, which flannel uses, too. */
    static final int PORT = 8472;

    /** Ethernet, VXLAN, UDP and IPv4 headers around each packet. */
    private static final int OVERHEAD = 50;

    /** The kernel's limit for names of interfaces. */
    private static final int LONGEST_NAME = 15;

    /**
     * @param podNetwork range of all Pods
     * @param range of the Pods on this machine
     * @param lowerMtu of the network between the machines
     */
    static VxlanTunnel of(
            String serviceTable, String podNetwork, String machine, String range, int lowerMtu) {
        var last = Ipv4Addresses.last(range);
        return new VxlanTunnel(
                device(serviceTable),
                Ipv4Addresses.number(Ipv4Addresses.first(podNetwork)) >>> 8,
                machine,
                // Pods take the last address of their whole network for a broadcast.
                last.equals(Ipv4Addresses.last(podNetwork)) ? Ipv4Addresses.first(range) : last,
                lowerMtu - OVERHEAD);
    }

    /** Clusters of one machine have a device each, named like the table of their Services. */
    static String device(String serviceTable) {
        return serviceTable.length() <= LONGEST_NAME
                ? serviceTable
                : "kaptan_%08x".formatted(serviceTable.hashCode());
    }

    /** Of the device on a machine: a locally administered one that contains its address. */
    static String hardwareAddress(String machine) {
        return "ae:4b:" + HexFormat.ofDelimiter(":").formatHex(bytes(Ipv4Addresses.number(machine)));
    }

    private static byte[] bytes(int number) {
        return new byte[] {
            (byte) (number >> 24), (byte) (number >> 16), (byte) (number >> 8), (byte) number
        };
    }

    /** Whether this host has the device, with the addresses that it has to have. */
    boolean stands() throws IOException {
        var found = NetworkInterface.getByName(device);
        return found != null
                && found.getHardwareAddress() != null
                && HexFormat.ofDelimiter(":")
                        .formatHex(found.getHardwareAddress())
                        .equals(hardwareAddress(machine))
                && found.inetAddresses()
                        .filter(Inet4Address.class::isInstance)
                        .map(InetAddress::getHostAddress)
                        .toList()
                        .equals(List.of(source));
    }

    /** Where packets for others go is told by {@link #entries}: the device learns nothing. */
    List<String> create() {
        return words(
                "ip link add %s address %s type vxlan id %d local %s dstport %d nolearning",
                device, hardwareAddress(machine), network, machine, PORT);
    }

    List<String> address() {
        return words("ip address replace %s/32 dev %s", source, device);
    }

    List<String> open() {
        return words("ip link set %s mtu %d up", device, mtu);
    }

    /** The neighbour and the forwarding entry of another machine. */
    List<List<String>> entries(String far) {
        var hardware = hardwareAddress(far);
        return List.of(
                words(
                        "ip neighbour replace %s lladdr %s dev %s nud permanent",
                        far, hardware, device),
                words("bridge fdb replace %s dev %s dst %s", hardware, device, far));
    }

    /** Removes what {@link #entries} set. */
    List<List<String>> noEntries(String far) {
        var hardware = hardwareAddress(far);
        return List.of(
                words("ip neighbour delete %s dev %s", far, device),
                words("bridge fdb delete %s dev %s dst %s", hardware, device, far));
    }

    /** How a route leads to Pods of another machine. */
    List<String> way(String far) {
        return words("via %s dev %s onlink", far, device);
    }

    private static List<String> words(String text, Object... values) {
        return List.of(text.formatted(values).split(" "));
    }
}
