package dev.kaptan.gateway.etcd;

import dev.kaptan.gateway.store.EtcdErrorMapper;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;

import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * Reconnects a disconnected gRPC channel every half second. gRPC alone would back off for up to two
 * minutes, during which the whole cluster would stall. This class also switches away from an etcd
 * member that is connected but cannot serve requests, such as a partitioned one.
 */
final class ReconnectingChannel {

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    /** How long calls wait for a reconnect, so that a store restart does not fail them. */
    private static final Duration RECONNECT_WAIT = Duration.ofSeconds(3);

    private final ManagedChannel channel;
    private final EtcdNameResolverProvider members;
    private final Executor executor;
    private volatile long lostAtNanos;
    private volatile boolean lost;

    /**
     * Whether the channel was ever connected. Used only by {@link #observe}, which never runs
     * concurrently.
     */
    private boolean connected;

    private ReconnectingChannel(
            ManagedChannel channel, EtcdNameResolverProvider members, Executor executor) {
        this.channel = channel;
        this.members = members;
        this.executor = executor;
    }

    static ReconnectingChannel of(EtcdEndpoints endpoints, Executor executor) {
        var members =
                new EtcdNameResolverProvider(endpoints.uris(), InetAddress::getAllByName, executor);
        var channel = EtcdChannelFactory.open(endpoints, members, executor);
        var reconnection = new ReconnectingChannel(channel, members, executor);
        reconnection.observe();
        return reconnection;
    }

    ManagedChannel channel() {
        return channel;
    }

    /**
     * Switches to another member if the current one caused the failure. In-flight calls are not
     * moved.
     */
    void onFailure(Throwable cause) {
        if (EtcdErrorMapper.isMemberFailure(cause) && members.rotate()) {
            channel.enterIdle();
        }
    }

    /** Returns whether a call should wait for the connection instead of failing immediately. */
    boolean shouldWaitForReady() {
        return !lost || System.nanoTime() - lostAtNanos < RECONNECT_WAIT.toNanos();
    }

    /** Tracks the channel's state and reconnects at once instead of on the next call. */
    private void observe() {
        var state = channel.getState(connected);
        if (state == ConnectivityState.TRANSIENT_FAILURE && !lost) {
            lostAtNanos = System.nanoTime();
            lost = true;
            executor.execute(this::tryUntilConnected);
        } else if (state == ConnectivityState.READY) {
            connected = true;
            lost = false;
        }
        if (state != ConnectivityState.SHUTDOWN) {
            channel.notifyWhenStateChanged(state, this::observe);
        }
    }

    private void tryUntilConnected() {
        try {
            while (lost && channel.getState(true) != ConnectivityState.SHUTDOWN) {
                Thread.sleep(RETRY_INTERVAL);
                channel.resetConnectBackoff();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
