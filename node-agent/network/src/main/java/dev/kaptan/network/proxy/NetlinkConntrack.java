package dev.kaptan.network.proxy;

import dev.kaptan.linux.CFunction;

import java.io.IOException;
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
        long socket = CFunction.SOCKET.call(AF_NETLINK, SOCK_RAW, NETLINK_NETFILTER);
        try {
            check(exchange(socket, deleteMessage(mark)));
        } finally {
            CFunction.CLOSE.call(socket);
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
    private static int exchange(long socket, byte[] message) {
        if (CFunction.SEND.call(socket, message, message.length, 0) != message.length) {
            return -1;
        }
        var response = ByteBuffer.allocate(1024).order(ByteOrder.nativeOrder());
        long received = CFunction.RECV.call(socket, response.array(), response.capacity(), 0);
        return received < 20 ? -1 : response.getInt(16);
    }

    private static void check(int error) throws IOException {
        if (error != 0) {
            throw new IOException("failed to delete conntrack entries: error " + -error);
        }
    }
}
