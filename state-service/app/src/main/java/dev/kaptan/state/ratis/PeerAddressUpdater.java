package dev.kaptan.state.ratis;

import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.util.PeerProxyMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * Makes Ratis connect to each member at its address in the current configuration. By default Ratis
 * keeps the first address it saw, such as the one in {@code initial-cluster}, until the process
 * restarts.
 */
final class PeerAddressUpdater {

    private static final Logger LOG = LoggerFactory.getLogger(PeerAddressUpdater.class);

    /** Ratis' connections to the peers, or null for a member without peers. */
    private final @Nullable PeerProxyMap<?> proxies;

    PeerAddressUpdater(RaftServer server) {
        this.proxies =
                server.getServerRpc() instanceof RaftServerRpcWithProxy<?, ?> rpc
                        ? rpc.getProxies()
                        : null;
    }

    /**
     * Reconnects to the members whose address changed. First waits up to a few seconds for
     * in-flight calls to them.
     */
    synchronized void update(Collection<RaftPeer> members) {
        if (proxies == null) {
            return;
        }
        for (var member : members) {
            try {
                var left = PeerProxyInternals.replace(proxies, member);
                if (left != null) {
                    LOG.info("{} now has the address {}", member.getId(), member.getAddress());
                    left.close();
                }
            } catch (IOException e) {
                LOG.debug(
                        "failed to close the connection to the old address of {}",
                        member.getId(),
                        e);
            }
        }
    }

    /**
     * Drops the connection to a member, so that the next call resolves its address again. In-flight
     * calls fail.
     */
    void reconnect(RaftPeerId member) {
        if (proxies != null) {
            // Ratis waits three seconds for the calls on each channel, unless it is interrupted.
            Thread.currentThread().interrupt();
            try {
                proxies.resetProxy(member);
            } finally {
                Thread.interrupted();
            }
        }
    }

    /** Reflective access to Ratis' per-peer connections, which have no public API. */
    private static final class PeerProxyInternals {

        private static final Field PEERS;
        private static final Field LOCK;
        private static final Method PEER;
        private static final Method DROP;
        private static final Closeable NOT_CONNECTED = () -> {};

        static {
            try {
                var one = Class.forName(PeerProxyMap.class.getName() + "$PeerAndProxy");
                PEERS = accessible(PeerProxyMap.class.getDeclaredField("peers"));
                LOCK = accessible(PeerProxyMap.class.getDeclaredField("resetLock"));
                PEER = accessible(one.getDeclaredMethod("getPeer"));
                DROP = accessible(one.getDeclaredMethod("setNullProxyAndClose"));
            } catch (ReflectiveOperationException e) {
                throw new ExceptionInInitializerError(e);
            }
        }

        /**
         * Replaces the member's connection and returns the old one, or null if the address is
         * unchanged.
         */
        static @Nullable Closeable replace(PeerProxyMap<?> proxies, RaftPeer member) {
            try {
                synchronized (LOCK.get(proxies)) {
                    @SuppressWarnings("unchecked") // The map's value type is private.
                    var peers = (Map<RaftPeerId, Object>) PEERS.get(proxies);
                    var old = peers.get(member.getId());
                    if (old == null || sameAddress((RaftPeer) PEER.invoke(old), member)) {
                        return null;
                    }
                    peers.remove(member.getId());
                    var connection = (Optional<?>) DROP.invoke(old);
                    proxies.computeIfAbsent(member);
                    return connection.map(Closeable.class::cast).orElse(NOT_CONNECTED);
                }
            } catch (IllegalAccessException | InvocationTargetException e) {
                throw new IllegalStateException(e);
            }
        }

        private static boolean sameAddress(RaftPeer one, RaftPeer other) {
            return one.getAddress().equals(other.getAddress());
        }

        private static <T extends AccessibleObject> T accessible(T member) {
            member.setAccessible(true);
            return member;
        }
    }
}
