package dev.kaptan.network.http;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;

import org.jspecify.annotations.Nullable;

import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The connections from one event loop to Pods. Only idle connections are limited, so a request
 * never waits for another to end.
 */
final class BackendPool {

    private static final int MAX_IDLE_PER_POD = 256;

    /** ingress-nginx's {@code upstream-keepalive-timeout}. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private static final long SWEEP_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** How often a request may find that others have filled the connection it waited for. */
    private static final int MAX_WAITS = 64;

    private final EventLoop loop;
    private final BackendConnector connector;
    private final Alarm sweeper;

    /** The idle HTTP/1.1 connections, most recently used last. */
    private final Map<BackendAddress, Deque<Http1BackendHandler>> idle = new HashMap<>();

    private final Map<BackendAddress, List<Http2BackendConnection>> shared = new HashMap<>();

    BackendPool(EventLoop loop, BackendConnector connector) {
        this.loop = loop;
        this.connector = connector;
        this.sweeper = new Alarm(loop, this::sweep);
    }

    /** Returns an idle HTTP/1.1 connection, or null if there is none. */
    @Nullable BackendHandler poll(BackendAddress address) {
        var connections = idle.get(address);
        while (connections != null && !connections.isEmpty()) {
            var last = connections.removeLast();
            if (last.channel().isActive()) {
                return last;
            }
        }
        return null;
    }

    /** Opens a plain TCP connection, which is never pooled. */
    Future<Channel> connect(BackendEndpoint endpoint) {
        return connector.connect(
                loop,
                new BackendAddress(endpoint.address(), endpoint.port(), BackendProtocol.HTTP, null),
                ProxyTimeouts.DEFAULTS.connect());
    }

    /** Opens a new HTTP/1.1 connection or HTTP/2 stream. */
    Future<BackendHandler> open(BackendAddress address, Duration timeout) {
        Promise<BackendHandler> result = loop.newPromise();
        if (address.protocol().isHttp2()) {
            openStream(address, timeout, result, MAX_WAITS);
        } else {
            var connecting = connector.connect(loop, address, timeout);
            ProxyChannels.then(
                    connecting,
                    result,
                    () ->
                            result.trySuccess(
                                    Http1BackendHandler.install(
                                            connecting.getNow(), used -> offer(address, used))));
        }
        return result;
    }

    private void openStream(
            BackendAddress address, Duration timeout, Promise<BackendHandler> result, int waits) {
        var connection = connectionWithRoom(address, timeout);
        ProxyChannels.then(
                connection.ready(),
                result,
                () -> {
                    if (connection.hasRoom()) {
                        connection.openStream(result);
                    } else if (waits > 0) {
                        openStream(address, timeout, result, waits - 1);
                    } else {
                        result.tryFailure(
                                new ConnectException("the Pod takes no more HTTP/2 streams"));
                    }
                });
    }

    private Http2BackendConnection connectionWithRoom(BackendAddress address, Duration timeout) {
        var connections = shared.computeIfAbsent(address, _ -> new ArrayList<>());
        connections.removeIf(Http2BackendConnection::isClosed);
        for (var connection : connections) {
            if (connection.hasRoom()) {
                return connection;
            }
        }
        var opened =
                new Http2BackendConnection(
                        loop,
                        connector.connect(loop, address, timeout),
                        address.protocol().usesTls(),
                        timeout);
        connections.add(opened);
        sweeper.ringWithin(SWEEP_NANOS);
        return opened;
    }

    private boolean offer(BackendAddress address, Http1BackendHandler connection) {
        var connections = idle.computeIfAbsent(address, _ -> new ArrayDeque<>());
        sweeper.ringWithin(SWEEP_NANOS);
        return connections.size() < MAX_IDLE_PER_POD && connections.add(connection);
    }

    private void sweep() {
        long oldest = System.nanoTime() - IDLE_NANOS;
        for (var connections : idle.values()) {
            while (!connections.isEmpty() && connections.getFirst().idleSince() - oldest < 0) {
                ProxyChannels.close(connections.removeFirst().channel());
            }
        }
        for (var connections : shared.values()) {
            connections.forEach(each -> each.closeIfIdleSince(oldest));
            connections.removeIf(Http2BackendConnection::isClosed);
        }
        idle.values().removeIf(Deque::isEmpty);
        shared.values().removeIf(List::isEmpty);
        if (!idle.isEmpty() || !shared.isEmpty()) {
            sweeper.ringWithin(SWEEP_NANOS);
        }
    }
}
