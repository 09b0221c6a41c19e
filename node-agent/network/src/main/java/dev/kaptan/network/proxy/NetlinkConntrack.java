package dev.kaptan.network.proxy;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/**
 * Deletes conntrack entries over netlink ({@code linux/netfilter/nfnetlink_conntrack.h}), because
 * few hosts have the {@code conntrack} command. Operates in the calling thread's network namespace.
 */
public final class NetlinkConntrack implements Conntrack {

    private static final int AF_NETLINK = 16;
    private static final int SOCK_RAW = 3;
    private static final int NETLINK_NETFILTER = 12;

    /** The netlink message type for deleting conntrack entries: subsystem 1, message 2. */
    private static final short DELETE = 0x102;

    /** The netlink flags {@code NLM_F_REQUEST | NLM_F_ACK}. */
    private static final short REQUEST = 5;

    private static final short CTA_MARK = 8;

    @Override
    public void deleteByMark(List<Integer> marks) throws IOException {
        for (int mark : marks) {
            forget(mark);
        }
    }

    private static void forget(int mark) throws IOException {
        try (var arena = Arena.ofConfined()) {
            int socket =
                    (int)
                            function(JAVA_INT, "socket", JAVA_INT, JAVA_INT, JAVA_INT)
                                    .invokeExact(AF_NETLINK, SOCK_RAW, NETLINK_NETFILTER);
            try {
                check(
                        exchange(
                                socket,
                                arena.allocateFrom(ValueLayout.JAVA_BYTE, deleteMessage(mark)),
                                arena));
            } finally {
                int ignored = (int) function(JAVA_INT, "close", JAVA_INT).invokeExact(socket);
            }
        } catch (IOException e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("the netlink system call failed", e);
        }
    }

    /**
     * Builds the message that deletes flows by mark: a netlink header (16 bytes), the address
     * family (4) and the big-endian mark attribute (8).
     */
    static byte[] deleteMessage(int mark) {
        return ByteBuffer.allocate(28)
                .order(ByteOrder.nativeOrder())
                .putInt(28)
                .putShort(DELETE)
                .putShort(REQUEST)
                .putInt(1)
                .putInt(0)
                .putInt(0)
                .putShort((short) 8)
                .putShort(CTA_MARK)
                .order(ByteOrder.BIG_ENDIAN)
                .putInt(mark)
                .array();
    }

    /**
     * Sends a netlink message. Returns the errno from the kernel's response, or -1 if a system call
     * fails.
     */
    private static int exchange(int socket, MemorySegment message, Arena arena) throws Throwable {
        long sent =
                (long)
                        function(JAVA_LONG, "send", JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT)
                                .invokeExact(socket, message, message.byteSize(), 0);
        if (sent != message.byteSize()) {
            return -1;
        }
        var response = arena.allocate(1024, 4);
        long received =
                (long)
                        function(JAVA_LONG, "recv", JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT)
                                .invokeExact(socket, response, response.byteSize(), 0);
        return received < 20 ? -1 : response.get(JAVA_INT, 16);
    }

    private static void check(int error) throws IOException {
        if (error != 0) {
            throw new IOException("failed to delete conntrack entries: error " + -error);
        }
    }

    private static MethodHandle function(
            MemoryLayout result, String name, MemoryLayout... arguments) {
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(result, arguments));
    }
}
