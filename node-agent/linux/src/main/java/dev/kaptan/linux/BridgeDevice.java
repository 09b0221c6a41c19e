package dev.kaptan.linux;

import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.helpers.net.IpPrefix;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Creates and removes a bridge with ioctls (netdevice(7), {@code linux/sockios.h}), because a
 * minimal host has neither {@code ip} nor {@code brctl}.
 */
public final class BridgeDevice {

    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int SOCK_DGRAM = 2;

    private static final long SIOCGIFFLAGS = 0x8913;
    private static final long SIOCSIFFLAGS = 0x8914;
    private static final long SIOCSIFADDR = 0x8916;
    private static final long SIOCSIFNETMASK = 0x891c;
    private static final long SIOCSIFHWADDR = 0x8924;
    private static final long SIOCGIFHWADDR = 0x8927;
    private static final long SIOCGIFINDEX = 0x8933;
    private static final long SIOCBRADDBR = 0x89a0;
    private static final long SIOCBRDELBR = 0x89a1;

    private static final short IFF_UP = 1;

    /** {@code struct ifreq}: 16 bytes for the name, then a union of flags and addresses. */
    private static final int IFREQ_SIZE = 40;

    private static final int VALUE = 16;

    /** The offset of the IP address in {@code struct ifreq}, after the family and the port. */
    private static final int ADDRESS_OF_VALUE = VALUE + 4;

    private BridgeDevice() {}

    /** Issues ioctls for one network interface. */
    private interface InterfaceIoctl {
        /** Issues one ioctl and returns whether it succeeded. */
        boolean call(long operation);
    }

    private interface InterfaceOperation {
        boolean run(ByteBuffer request, InterfaceIoctl kernel);
    }

    /**
     * Creates a bridge, gives it the first address of each range, and turns on IP forwarding, which
     * node ports need even on a node without Pods. The MAC address is pinned, because the kernel
     * would otherwise change it as Pods come and go, which briefly disconnects the other Pods.
     *
     * @return false if a bridge of that name exists or it cannot be created
     */
    public static boolean create(String name, List<IpPrefix> ranges) {
        return withInterface(
                        name,
                        (request, kernel) ->
                                kernel.call(SIOCBRADDBR)
                                        && kernel.call(SIOCGIFHWADDR)
                                        && kernel.call(SIOCSIFHWADDR)
                                        && ranges.stream()
                                                .allMatch(range ->
                                                        addAddress(name, request, kernel, range))
                                        && kernel.call(SIOCGIFFLAGS)
                                        && kernel.call(up(request)))
                && ranges.stream().allMatch(BridgeDevice::enableForwarding);
    }

    private static boolean addAddress(
            String name, ByteBuffer request, InterfaceIoctl kernel, IpPrefix range) {
        return range.family() == IpFamily.IPV4
                ? addIpv4(request, kernel, range)
                : kernel.call(SIOCGIFINDEX) && addIpv6(name, request.getInt(VALUE), range);
    }

    private static boolean enableForwarding(IpPrefix range) {
        var file =
                Path.of(
                        "/proc/sys/net",
                        range.family().select("ipv4/ip_forward", "ipv6/conf/all/forwarding"));
        try {
            if (Files.readAllLines(file).contains("0")) {
                Files.writeString(file, "1");
            }
            return true;
        } catch (IOException readOnly) {
            return false;
        }
    }

    private static boolean addIpv4(ByteBuffer request, InterfaceIoctl kernel, IpPrefix range) {
        return kernel.call(address(request, range.gateway().intValue(), SIOCSIFADDR))
                && kernel.call(address(request, -1 << (32 - range.prefix()), SIOCSIFNETMASK));
    }

    private static boolean addIpv6(String name, int index, IpPrefix range) {
        var settings = Path.of("/proc/sys/net/ipv6/conf", name);
        try {
            // Nothing can bind an address during duplicate address detection.
            Files.writeString(settings.resolve("accept_dad"), "0");
            // No Pod may become the host's router.
            Files.writeString(settings.resolve("accept_ra"), "0");
        } catch (IOException noIpv6) {
            return false;
        }
        var request = ByteBuffer.allocate(IFREQ_SIZE).order(ByteOrder.nativeOrder());
        // struct in6_ifreq
        request.put(range.at(1).toInetAddress().getAddress()).putInt(range.prefix()).putInt(index);
        long socket = CFunction.SOCKET.call(AF_INET6, SOCK_DGRAM, 0);
        try {
            return CFunction.IOCTL.call(socket, SIOCSIFADDR, request.array()) == 0;
        } finally {
            CFunction.CLOSE.call(socket);
        }
    }

    private static long address(ByteBuffer request, int bits, long operation) {
        Arrays.fill(request.array(), VALUE, IFREQ_SIZE, (byte) 0);
        request.putShort(VALUE, (short) AF_INET);
        request.duplicate().order(ByteOrder.BIG_ENDIAN).putInt(ADDRESS_OF_VALUE, bits);
        return operation;
    }

    private static long up(ByteBuffer request) {
        request.putShort(VALUE, (short) (request.getShort(VALUE) | IFF_UP));
        return SIOCSIFFLAGS;
    }

    /** Brings up the loopback interface of the calling thread's network namespace. */
    public static boolean startLoopback() {
        return withInterface(
                "lo", (request, kernel) -> kernel.call(SIOCGIFFLAGS) && kernel.call(up(request)));
    }

    /** Removes a bridge. Returns false if it does not exist or cannot be removed. */
    public static boolean remove(String name) {
        return withInterface(
                name,
                (request, kernel) -> {
                    kernel.call(SIOCSIFFLAGS); // down: all flags are 0
                    return kernel.call(SIOCBRDELBR);
                });
    }

    private static boolean withInterface(String name, InterfaceOperation interfaceOperation) {
        var request = ByteBuffer.allocate(IFREQ_SIZE).order(ByteOrder.nativeOrder());
        request.put(0, name.getBytes(StandardCharsets.UTF_8));
        long socket = CFunction.SOCKET.call(AF_INET, SOCK_DGRAM, 0);
        try {
            return interfaceOperation.run(
                    request,
                    operation -> CFunction.IOCTL.call(socket, operation, request.array()) == 0);
        } finally {
            CFunction.CLOSE.call(socket);
        }
    }
}
