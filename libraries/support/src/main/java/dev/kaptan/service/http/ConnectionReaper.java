package dev.kaptan.service.http;

import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.component.AbstractLifeCycle;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** Looks at the connections of a server from time to time, until the server stops. */
public abstract class ConnectionReaper extends AbstractLifeCycle {

    private final ServerConnector connector;
    private final Duration betweenLooks;
    private volatile Scheduler.@Nullable Task next;

    protected ConnectionReaper(ServerConnector connector, Duration betweenLooks) {
        this.connector = connector;
        this.betweenLooks = betweenLooks;
    }

    /** Closes connections that have to go. A failure ends this look, and not the guard. */
    protected abstract void look();

    protected final ServerConnector connector() {
        return connector;
    }

    @Override
    protected final void doStart() {
        plan();
    }

    private void plan() {
        next =
                connector
                        .getScheduler()
                        .schedule(this::begin, betweenLooks.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void begin() {
        try {
            connector.getExecutor().execute(this::lookAndPlan);
        } catch (RejectedExecutionException e) {
            planAgain(); // the server has too much to do, and needs its guard then
        }
    }

    private void lookAndPlan() {
        try {
            look();
        } finally {
            planAgain();
        }
    }

    private void planAgain() {
        if (isRunning()) {
            plan();
        }
    }

    @Override
    protected final void doStop() {
        var planned = next;
        if (planned != null) {
            planned.cancel();
        }
    }
}
