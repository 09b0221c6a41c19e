package dev.kaptan.network.proxy;

import dev.kaptan.linux.CFunction;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * Reads the neighbor tables and the bridges' forwarding databases (rtnetlink(7)) of the calling
 * thread's network namespace. That needs no privileges.
 */
final class NetlinkNeighbors {

    private static final int AF_INET = 2;
    private static final int AF_BRIDGE = 7;
    private static final int AF_INET6 = 10;
    private static final int AF_NETLINK = 16;
    private static final int SOCK_RAW_CLOEXEC = 0x80003;
    private static final int SIOCGIFNAME = 0x8910;
    private static final int ENODEV = 19;
    private static final short RTM_NEWNEIGH = 28;
    private static final short RTM_GETNEIGH = 30;
    private static final short REQUEST_DUMP = 0x301;
    private static final short NLMSG_DONE = 3;
    private static final int NDA_DST = 1;
    private static final int NDA_LLADDR = 2;
    private static final int NDA_MASTER = 9;
    private static final int NUD_PERMANENT = 0x80;

    /** The size of {@code struct nlmsghdr} and {@code struct ndmsg}. */
    private static final int HEADER_BYTES = 28;

    private NetlinkNeighbors() {}

    /**
     * An entry of a table.
     *
     * @param device the index of the interface, which in a forwarding database is a port
     * @param attributes the hexadecimal values by type
     * @param bridge the index of the port's bridge, or 0
     */
    record Entry(int device, boolean permanent, Map<Integer, String> attributes, int bridge) {

        /** Returns the MAC address in hexadecimal, or an empty string if it is unresolved. */
        String mac() {
            return attributes.getOrDefault(NDA_LLADDR, "");
        }
    }

    static List<Entry> neighbors(InetAddress address) throws IOException {
        var wanted = HexFormat.of().formatHex(address.getAddress());
        return dump(address.getAddress().length == 4 ? AF_INET : AF_INET6).stream()
                .filter(entry -> wanted.equals(entry.attributes().get(NDA_DST)))
                .toList();
    }

    static List<Entry> forwardingEntries() throws IOException {
        return dump(AF_BRIDGE);
    }

    /** Returns whether no interface has this index. The kernel does not reuse indexes. */
    static boolean isDeleted(int device) {
        var request = ByteBuffer.allocate(40).order(ByteOrder.nativeOrder()).putInt(16, device);
        long socket = CFunction.SOCKET.call(AF_NETLINK, SOCK_RAW_CLOEXEC, 0);
        try {
            return CFunction.IOCTL.call(socket, SIOCGIFNAME, request.array()) == -ENODEV;
        } finally {
            CFunction.CLOSE.call(socket);
        }
    }

    private static List<Entry> dump(int family) throws IOException {
        var buffer = ByteBuffer.allocate(32 * 1024).order(ByteOrder.nativeOrder());
        buffer.putInt(HEADER_BYTES)
                .putShort(RTM_GETNEIGH)
                .putShort(REQUEST_DUMP)
                .putLong(0)
                .put((byte) family);
        long socket = check(CFunction.SOCKET.call(AF_NETLINK, SOCK_RAW_CLOEXEC, 0));
        try {
            check(CFunction.SEND.call(socket, buffer.array(), HEADER_BYTES, 0));
            var entries = new ArrayList<Entry>();
            while (true) {
                long end = check(CFunction.RECV.call(socket, buffer.array(), buffer.capacity(), 0));
                for (int at = 0; at < end; at += aligned(buffer.getInt(at))) {
                    if (buffer.getShort(at + 4) == NLMSG_DONE) {
                        return entries;
                    } else if (buffer.getShort(at + 4) != RTM_NEWNEIGH) {
                        throw failure(buffer.getInt(at + 16));
                    }
                    entries.add(entry(buffer, at));
                }
            }
        } finally {
            CFunction.CLOSE.call(socket);
        }
    }

    private static Entry entry(ByteBuffer buffer, int start) {
        var attributes = new HashMap<Integer, String>();
        int bridge = 0;
        int end = start + buffer.getInt(start);
        for (int at = start + HEADER_BYTES; at < end; at += aligned(buffer.getShort(at))) {
            int type = buffer.getShort(at + 2);
            if (type == NDA_MASTER) {
                bridge = buffer.getInt(at + 4);
            } else if (type == NDA_DST || type == NDA_LLADDR) {
                attributes.put(
                        type,
                        HexFormat.of().formatHex(buffer.array(), at + 4, at + buffer.getShort(at)));
            }
        }
        boolean permanent = (buffer.getShort(start + 24) & NUD_PERMANENT) != 0;
        return new Entry(buffer.getInt(start + 20), permanent, attributes, bridge);
    }

    private static int aligned(int length) {
        return (length + 3) & ~3;
    }

    private static long check(long result) throws IOException {
        if (result < 0) {
            throw failure(result);
        }
        return result;
    }

    private static IOException failure(long result) {
        return new IOException("failed to read the neighbor table: error " + -result);
    }
}
