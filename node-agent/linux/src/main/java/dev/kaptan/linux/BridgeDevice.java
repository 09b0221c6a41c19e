package dev.kaptan.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import dev.kaptan.helpers.net.Ipv4Cidr;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.ByteOrder;

/**
 * Creates and removes a bridge with ioctls (netdevice(7), {@code linux/sockios.h}), because a
 * minimal host has neither {@code ip} nor {@code brctl}.
 */
public final class BridgeDevice {

    private static final int AF_INET = 2;
    private static final int SOCK_DGRAM = 2;

    private static final long SIOCGIFFLAGS = 0x8913;
    private static final long SIOCSIFFLAGS = 0x8914;
    private static final long SIOCSIFADDR = 0x8916;
    private static final long SIOCSIFNETMASK = 0x891c;
    private static final long SIOCSIFHWADDR = 0x8924;
    private static final long SIOCGIFHWADDR = 0x8927;
    private static final long SIOCBRADDBR = 0x89a0;
    private static final long SIOCBRDELBR = 0x89a1;

    private static final short IFF_UP = 1;

    /** {@code struct ifreq}: 16 bytes for the name, then a union of flags and addresses. */
    private static final int IFREQ_SIZE = 40;

    private static final int VALUE = 16;

    /** The offset of the IP address in {@code struct ifreq}, after the family and the port. */
    private static final int ADDRESS_OF_VALUE = VALUE + 4;

    private static final ValueLayout.OfInt NETWORK_ORDER = JAVA_INT.withOrder(ByteOrder.BIG_ENDIAN);

    private BridgeDevice() {}

    /** Issues ioctls for one network interface. */
    private interface InterfaceIoctl {
        /** Issues one ioctl and returns whether it succeeded. */
        boolean call(long operation) throws Throwable;
    }

    private interface InterfaceOperation {
        boolean run(MemorySegment request, InterfaceIoctl kernel) throws Throwable;
    }

    /**
     * Creates a bridge and gives it the first address of the range. The MAC address is pinned,
     * because the kernel would otherwise change it as Pods come and go, which briefly disconnects
     * the other Pods.
     *
     * @return false if a bridge of that name exists or it cannot be created
     */
    public static boolean create(String name, Ipv4Cidr range) {
        return withInterface(
                name,
                (request, kernel) ->
                        kernel.call(SIOCBRADDBR)
                                && kernel.call(SIOCGIFHWADDR)
                                && kernel.call(SIOCSIFHWADDR)
                                && kernel.call(
                                        address(request, range.gateway().bits(), SIOCSIFADDR))
                                && kernel.call(
                                        address(request, range.mask().bits(), SIOCSIFNETMASK))
                                && kernel.call(SIOCGIFFLAGS)
                                && kernel.call(up(request)));
    }

    private static long address(MemorySegment request, int bits, long operation) {
        request.asSlice(VALUE).fill((byte) 0);
        request.set(JAVA_SHORT, VALUE, (short) AF_INET);
        request.set(NETWORK_ORDER, ADDRESS_OF_VALUE, bits);
        return operation;
    }

    private static long up(MemorySegment request) {
        request.set(JAVA_SHORT, VALUE, (short) (request.get(JAVA_SHORT, VALUE) | IFF_UP));
        return SIOCSIFFLAGS;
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
        try (var arena = Arena.ofConfined()) {
            int socket =
                    (int)
                            function("socket", JAVA_INT, JAVA_INT, JAVA_INT)
                                    .invokeExact(AF_INET, SOCK_DGRAM, 0);
            try {
                MemorySegment request = arena.allocate(IFREQ_SIZE);
                request.setString(0, name);
                return interfaceOperation.run(
                        request, operation -> ioctl(socket, operation, request) == 0);
            } finally {
                int ignored = (int) function("close", JAVA_INT).invokeExact(socket);
            }
        } catch (Throwable e) {
            throw new IllegalStateException("the system call could not be made", e);
        }
    }

    private static int ioctl(int socket, long request, MemorySegment argument) throws Throwable {
        var linker = Linker.nativeLinker();
        var handle =
                linker.downcallHandle(
                        linker.defaultLookup().findOrThrow("ioctl"),
                        FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS),
                        Linker.Option.firstVariadicArg(2));
        return (int) handle.invokeExact(socket, request, argument);
    }

    private static MethodHandle function(String name, java.lang.foreign.MemoryLayout... arguments) {
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(JAVA_INT, arguments));
    }
}
