package dev.kaptan.network.http;

import io.netty.channel.Channel;
import io.netty.util.concurrent.EventExecutor;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * Limits the client connections that have no request in progress, in time and in number. Sending
 * bytes does not extend the time. Confined to one event loop.
 */
final class WaitingClients {

    /** The time for the handshake and the first request head, as in the API server. */
    private static final long FIRST_REQUEST_NANOS = TimeUnit.SECONDS.toNanos(32);

    /** nginx's {@code keepalive_timeout}. */
    private static final long NEXT_REQUEST_NANOS = TimeUnit.SECONDS.toNanos(75);

    /**
     * The new connections that are spared when the budget is tight, so that they can send a
     * request.
     */
    private static final int MIN_UNPROVEN = 16;

    private final ChannelBudget budget;
    private final Alarm alarm;

    /** The deadlines of connections that are new or closing, oldest first. These go first. */
    private final SequencedMap<Channel, Long> unproven = new LinkedHashMap<>();

    /** The deadlines of connections that are between two requests, oldest first. */
    private final SequencedMap<Channel, Long> keptAlive = new LinkedHashMap<>();

    WaitingClients(EventExecutor loop, ChannelBudget budget) {
        this.budget = budget;
        this.alarm = new Alarm(loop, this::closeOverdue);
    }

    /**
     * Takes a new connection, for which a waiting one may have to go. Returns false if there is no
     * room.
     */
    boolean admit(Channel connection) {
        budget.track(connection);
        if (budget.isTight()) {
            closeOldest(unproven.size() > MIN_UNPROVEN ? unproven : keptAlive);
        }
        if (budget.isExceeded()) {
            return false;
        }
        ProxyChannels.whenDone(connection.closeFuture(), () -> remove(connection));
        connection.pipeline().addFirst(new RequestHeadMeter(connection));
        add(unproven, connection, FIRST_REQUEST_NANOS);
        return true;
    }

    void awaitNextRequest(Channel connection) {
        RequestHeadMeter.setBusy(connection, false);
        add(keptAlive, connection, NEXT_REQUEST_NANOS);
    }

    /** Gives the client some time to read its response and close the connection. */
    void awaitClose(Channel connection) {
        add(unproven, connection, FIRST_REQUEST_NANOS);
    }

    void remove(Channel connection) {
        RequestHeadMeter.setBusy(connection, true);
        if (keptAlive.remove(connection) == null) {
            unproven.remove(connection);
        }
    }

    private void add(SequencedMap<Channel, Long> group, Channel connection, long nanos) {
        if (connection.isOpen()) {
            group.put(connection, System.nanoTime() + nanos);
            alarm.ringWithin(nanos);
        }
    }

    private void closeOverdue() {
        closeOverdue(unproven);
        closeOverdue(keptAlive);
    }

    private void closeOverdue(SequencedMap<Channel, Long> group) {
        while (!group.isEmpty()) {
            long left = group.firstEntry().getValue() - System.nanoTime();
            if (left > 0) {
                alarm.ringWithin(left);
                return;
            }
            closeOldest(group);
        }
    }

    private static void closeOldest(SequencedMap<Channel, Long> group) {
        var oldest = group.pollFirstEntry();
        if (oldest != null) {
            ProxyChannels.close(oldest.getKey());
        }
    }
}
